# Events that end an earlier warning about the same pod.
signatures:
  pod-scheduled:
    kind: success
    pattern: '\bNormal +Scheduled +(?P<name>pod/\S+)?'
    clears: '\bWarning +FailedScheduling '
    title: The pod was scheduled afterward, so the earlier FailedScheduling event is over

  pod-has-sandbox:
    kind: success
    pattern: '\bNormal +(?:Pulling|Pulled|Created|Started) +(?P<name>pod/\S+)?'
    clears: '\bWarning +(?:FailedScheduling|FailedCreatePodSandBox|NetworkNotReady|FailedMount|FailedAttachVolume) '
    title: The pod got its network and its volumes afterward, so the earlier warning is over

  volume-attached:
    kind: success
    pattern: 'AttachVolume\.Attach succeeded for volume (?P<name>"[^"]+")'
    clears: '\bWarning +FailedAttachVolume '
    title: The volume was attached afterward, so the earlier FailedAttachVolume event is over

  image-pulled:
    kind: success
    pattern: 'Successfully pulled image (?P<name>"[^"]+")'
    clears: 'Failed to pull image|Back-off pulling image'
    title: The image was pulled afterward, so the earlier failure is over

  volume-provisioned:
    kind: success
    pattern: '\bNormal +ProvisioningSucceeded +(?P<name>persistentvolumeclaim/\S+)?'
    clears: '\b(?:ProvisioningFailed|ExternalProvisioning|FailedBinding) '
    title: The volume was provisioned afterward, so the earlier event is over

  node-registered:
    kind: success
    pattern: '"Successfully registered node" (?P<name>node="[^"]+")'
    clears: '"Unable to register node|"Error getting node'
    title: The node registered afterward, so the earlier error is over
