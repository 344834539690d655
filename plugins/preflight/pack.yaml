# Checks before an upgrade or a reboot (ADR 29). They belong to the components of the other packs.
components: {}
