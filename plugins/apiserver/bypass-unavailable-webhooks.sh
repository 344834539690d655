{use:webhooks-without-backend}
{use:webhook-policy}
dead >"$KEEP/webhooks" || exit 1
while read -r each; do policy Ignore "$each" || exit 1; done <"$KEEP/webhooks"
