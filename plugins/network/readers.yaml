# The programs that read these files, and what follows a change to one.
readers:
  name-files:
    reads: [/etc/hosts, /etc/resolv.conf, /etc/nsswitch.conf]
    effect: Running pods keep their own copies of the file.
    risk: low
    verify: kubelet-answers
