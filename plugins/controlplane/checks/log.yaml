probes:
  controller-manager.log:
    component: controller-manager
    writer: control-plane
    wave: 2
    title: Latest kube-controller-manager log
    ask: crictl logs --tail 50 $(crictl ps -a --name kube-controller-manager -q | head -n 1)
    run: |-
      {use:part-log}
      case {runs.kube-controller-manager} in *.service) part {runs.kube-controller-manager} kube-controller-manager 'controllermanager|node_lifecycle_controller|garbagecollector|replica_set|range_allocator|resource_quota_[a-z]*|controller_utils' ;;
      *) podlog kube-system 'kube-controller-manager-*' kube-controller-manager 400 ;; esac
    seconds: 6
    kilobytes: 384
    keep: tail
    privilege: root
    paths:
      - '*/var/log/pods/kube-system_kube-controller-manager-*/kube-controller-manager/*.log'
      - /kube-system/kube-controller-manager-*/logs.txt
      - '*/pods/logs/kube-system/kube-controller-manager-*/kube-controller-manager*.log'
      - '*/kube-system/kube-controller-manager-*/kube-controller-manager.log'
    syntax: klog
    recognize: '^==> \S*[/_]kube-controller-manager[-_/]\S* <==$|^(\S+ std(out|err) [FP] )?[IWEF]\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ (controllermanager|node_lifecycle_controller|garbagecollector|replica_set|range_allocator|resource_quota_\w+|csrsigning|serving)\.go|\skube-controller-manager\[\d+\]: '

  scheduler.log:
    component: scheduler
    writer: control-plane
    wave: 2
    title: Latest kube-scheduler log
    ask: crictl logs --tail 50 $(crictl ps -a --name kube-scheduler -q | head -n 1)
    run: |-
      {use:part-log}
      case {runs.kube-scheduler} in *.service) part {runs.kube-scheduler} kube-scheduler 'scheduler|eventhandlers|scheduling_queue|schedule_one|preemption' ;;
      *) podlog kube-system 'kube-scheduler-*' kube-scheduler 400 ;; esac
    seconds: 6
    kilobytes: 384
    keep: tail
    privilege: root
    paths:
      - '*/var/log/pods/kube-system_kube-scheduler-*/kube-scheduler/*.log'
      - /kube-system/kube-scheduler-*/logs.txt
      - '*/pods/logs/kube-system/kube-scheduler-*/kube-scheduler*.log'
      - '*/kube-system/kube-scheduler-*/kube-scheduler.log'
    syntax: klog
    recognize: '^==> \S*[/_]kube-scheduler[-_/]\S* <==$|^(\S+ std(out|err) [FP] )?[IWEF]\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ (scheduler|eventhandlers|scheduling_queue|factory|schedule_one|preemption)\.go|\skube-scheduler\[\d+\]: '
