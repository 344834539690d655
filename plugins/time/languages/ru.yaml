language: ru
texts:
  - en: Synchronized
    ru: NTP в норме
  - en: Not synchronized
    ru: Нет синхронизации
  - en: Clock skew on the node
    ru: Рассинхронизация времени на узле
  - en: The clock on {node} is not synchronized, and its time is outside the validity period of the node's certificates
    ru: Время на {node} не синхронизировано и не попадает в срок действия сертификатов узла
  - en: >-
      Certificates, leases and etcd require synchronized clocks. A certificate issued on a node whose clock is ahead is
      "not yet valid" everywhere else.
    ru: >-
      Для работы сертификатов, Lease и etcd время на узлах должно совпадать. Если часы узла спешат, выпущенный на нём сертификат на остальных узлах
      вызывает ошибку "not yet valid".
  - en: >-
      TLS connections fail with "certificate has expired or is not yet valid". kubectl may fail, and nodes may become
      NotReady or fail to join.
    ru: >-
      TLS-соединения завершаются ошибкой "certificate has expired or is not yet valid". kubectl может не работать, а
      узлы — переходить в NotReady или не присоединяться к кластеру.
  - en: Check the time and NTP status, and compare with another node.
    ru: Проверьте время и состояние NTP и сравните с другим узлом.
  - en: Enable and start chrony or systemd-timesyncd.
    ru: Запустите службу chrony или systemd-timesyncd и включите её автозапуск.
  - en: >-
      A large clock jump disrupts leases, so do this off-peak. To roll back, disable the service with systemctl disable
      --now
    ru: >-
      Большой скачок времени нарушает работу Lease, поэтому выполняйте этот шаг при низкой нагрузке. Для отката
      отключите службу командой systemctl disable --now
  - en: >-
      Verify that chrony has a time source (a line starting with ^* in the chronyc sources output), then correct the
      clock.
    ru: >-
      Убедитесь, что у chrony есть источник времени (строка с ^* в начале в выводе chronyc sources), и скорректируйте
      время.
  - en: The clock jumps immediately
    ru: Время сразу изменится скачком
  - en: If a certificate is still "not yet valid" after the time is corrected, renew it.
    ru: Если после коррекции времени сертификат всё ещё "not yet valid", перевыпустите его.
  - en: Overwrites apiserver.crt and apiserver.key
    ru: Перезаписывает apiserver.crt и apiserver.key
  - en: >-
      Restart the kube-apiserver static pod: move its manifest out of the directory, wait for the process to exit, then
      move it back.
    ru: >-
      Перезапустите статический под kube-apiserver: уберите манифест из каталога, дождитесь завершения процесса и
      верните манифест.
  - en: The API is unavailable for a few seconds
    ru: API будет недоступен несколько секунд
  - en: 'The node''s certificate is not yet valid according to the node''s own clock'
    ru: По часам узла срок действия его сертификата ещё не начался
  - en: 'The cluster certificate is not yet valid according to the joining node''s clock'
    ru: По часам присоединяемого узла срок действия сертификата кластера ещё не начался
  - en: Joining node reports the certificate as expired or not yet valid
    ru: Присоединяемый узел считает сертификат истёкшим или ещё не действующим
  - en: Certificate is expired or not yet valid (Go before 1.15 does not report which)
    ru: Сертификат истёк или ещё не действует (Go до версии 1.15 не различает эти случаи в сообщении)
  - en: Clock is not synchronized with NTP
    ru: Время не синхронизировано по NTP
  - en: Enable and start the time sync service
    ru: Включить и запустить службу синхронизации времени
  - en: >-
      The clock may jump to the correct time. The API server restarts if its certificate was issued while the clock was
      wrong.
    ru: >-
      Время может скорректироваться скачком. API-сервер перезапустится, если его сертификат выпущен при неверном
      времени.
  - en: Renew the API server certificate if it is still invalid after the time is corrected.
    ru: Перевыпустите сертификат API-сервера, если после коррекции времени он всё ещё недействителен.
  - en: Restart the API server so that it uses the valid certificate.
    ru: Перезапустите API-сервер, чтобы он использовал действующий сертификат.
  - en: the clock is synchronized and the API server certificate is valid
    ru: время синхронизировано, сертификат API-сервера действителен
  - en: etcd member clock drift
    ru: Расхождение времени между узлами etcd
  - en: etcd reports clock drift between two nodes
    ru: etcd сообщает о расхождении времени между двумя узлами
  - en: etcd reports no clock drift
    ru: etcd не сообщает о расхождении времени
  - en: Kernel clock source
    ru: Источник времени ядра
  - en: 'The kernel fell back to a less accurate clock source: {time.clock-source}'
    ru: 'Ядро переключилось на менее точный источник времени: {time.clock-source}'
  - en: Clock source is {time.clock-source}
    ru: 'Источник времени: {time.clock-source}'
  - en: No data on the kernel clock source
    ru: Нет данных об источнике времени ядра
  - en: Hardware clock (RTC)
    ru: Аппаратные часы (RTC)
  - en: 'The hardware clock uses local time: after a reboot, the system clock is hours off until it synchronizes'
    ru: >-
      Аппаратные часы идут по местному времени: после перезагрузки и до синхронизации время узла смещено на несколько
      часов
  - en: The hardware clock uses UTC
    ru: Аппаратные часы идут по UTC
  - en: No data on the hardware clock (RTC)
    ru: Нет данных об аппаратных часах (RTC)
  - en: Clock offset
    ru: Отклонение времени
  - en: Clock offset is {time.offset-seconds} s; the etcd warning threshold is 1 s
    ru: 'Отклонение времени: {time.offset-seconds} с; порог предупреждения etcd — 1 с'
  - en: Clock offset is {time.offset-seconds} s
    ru: 'Отклонение времени: {time.offset-seconds} с'
  - en: No data on clock offset
    ru: Нет данных об отклонении времени
  - en: System date
    ru: Системная дата
  - en: 'Node time is {time.now}: all certificates appear "not yet valid"'
    ru: 'Время узла — {time.now}: все сертификаты считаются "not yet valid"'
  - en: 'Node time is {time.now}: all certificates appear expired'
    ru: 'Время узла — {time.now}: все сертификаты считаются истёкшими'
  - en: Node time is {time.now}
    ru: Время узла — {time.now}
  - en: No data on the system date
    ru: Нет данных о системной дате
  - en: Time sync service
    ru: Служба синхронизации времени
  - en: Time sync service {subject} has failed
    ru: Сбой службы синхронизации времени {subject}
  - en: No failed time sync services
    ru: Сбоев служб синхронизации времени нет
  - en: No data on the time sync service
    ru: Нет данных о службе синхронизации времени
  - en: Time sync service conflicts
    ru: Конфликты служб синхронизации времени
  - en: Two conflicting time sync services are running
    ru: Работают две конфликтующие службы синхронизации времени
  - en: '{subject}'
    ru: '{subject}'
  - en: No known time sync service is running
    ru: Не запущена ни одна из известных служб синхронизации времени
  - en: No data on time sync service conflicts
    ru: Нет данных о конфликтах служб синхронизации времени
  - en: Time synchronization
    ru: Синхронизация времени
  - en: Clock offset from the time server is {time.offset-seconds} s
    ru: Часы узла расходятся с сервером времени на {time.offset-seconds} с
  - en: The clock is synchronized by chronyd (stratum {time.chrony-stratum})
    ru: Время синхронизировано через chronyd (stratum {time.chrony-stratum})
  - en: The system clock is synchronized
    ru: Системное время синхронизировано
  - en: chronyd is running but has no time source
    ru: chronyd работает, но у него нет источника времени
  - en: The system clock is not synchronized
    ru: Системное время не синхронизировано
  - en: Time synchronization status is unknown
    ru: Состояние синхронизации времени неизвестно
  - en: System time and sync status
    ru: Системное время и состояние синхронизации
  - en: etcd detected clock drift between peers
    ru: etcd обнаружил расхождение времени между участниками
  - en: Certificate is not yet valid according to the clock of the host that checks it
    ru: 'Срок действия сертификата ещё не начался по часам хоста, который его проверяет'
  - en: Clock
    ru: Время
  - en: the kernel maintains the system clock
    ru: за системное время отвечает ядро
  - en: 'The clock is not synchronized, and is {host.clock-days-ahead} days ahead of this computer'
    ru: 'Часы не синхронизированы и опережают этот компьютер на {host.clock-days-ahead} дн.'
  - en: 'The clock on {node} is {host.clock-days-ahead} days ahead, so its certificates appear expired'
    ru: 'Часы на {node} спешат на {host.clock-days-ahead} дн., поэтому его сертификаты считаются истёкшими'
  - en: 'The clock is unsynchronized or more than 30 seconds off. By that clock, a certificate is not yet valid, or has expired while the clock is days ahead.'
    ru: 'Часы не синхронизированы или отклоняются более чем на 30 секунд. По этим часам сертификат ещё не действует либо истёк, а сами часы спешат на несколько дней.'
