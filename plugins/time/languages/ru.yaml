language: ru
texts:
  - en: A clock is wrong
    ru: Часы неверны
  - en: The clock of {node} disagrees with its certificates, and nothing synchronises it
    ru: Часы узла {node} противоречат его сертификатам, и их никто не синхронизирует
  - en: >-
      Certificates, leases and etcd depend on clocks that agree. A certificate made where the clock runs ahead is "not
      yet valid" everywhere else.
    ru: >-
      Сертификаты, аренды и etcd зависят от согласованных часов. Сертификат, выпущенный по спешащим часам, в остальных
      местах «ещё не действителен».
  - en: See what the clock says and whether anything keeps it; compare with another machine.
    ru: Посмотрите, что показывают часы и следит ли за ними что-нибудь; сравните с другой машиной.
  - en: Start the time service, now and at every boot.
    ru: Запустите службу времени сейчас и при каждой загрузке.
  - en: 'A large step of the clock disturbs leases: do it in a quiet hour. To go back: systemctl disable --now'
    ru: 'Большой скачок часов нарушает аренды: выберите спокойный час. Чтобы вернуться: systemctl disable --now'
  - en: See that it finds a source (a line that begins with ^*), and step the clock to it.
    ru: Убедитесь, что источник найден (строка начинается с ^*), и переведите часы по нему.
  - en: The clock steps at once
    ru: Часы переводятся сразу
  - en: If a certificate remains "not yet valid" by the true time, renew it.
    ru: Если сертификат и по верному времени «ещё не действует», обновите его.
  - en: Writes apiserver.crt and apiserver.key anew
    ru: Заново пишет apiserver.crt и apiserver.key
  - en: >-
      Restart the static pod kube-apiserver: move its manifest out of the folder, wait until the process is gone, move
      it back.
    ru: >-
      Перезапустите статический под kube-apiserver: уберите манифест из папки, дождитесь завершения процесса, верните.
  - en: The API is away for some seconds
    ru: API недоступен несколько секунд
  - en: Clock
    ru: Часы
  - en: the kernel keeps the clock
    ru: часы ведёт ядро
  - en: Start the node's time service, now and at every boot
    ru: Запустить службу времени узла сейчас и при каждой загрузке
  - en: The clock may step to the true time; the API server restarts if its certificate was made by a wrong clock.
    ru: Часы могут перейти на верное время; API-сервер перезапускается, если его сертификат выпущен по неверным часам.
  - en: Let chronyd start at boot.
    ru: Включить запуск chronyd при загрузке.
  - en: Start chronyd; it moves the clock to the true time.
    ru: Запустить chronyd; он переводит часы на верное время.
  - en: A large step of the clock disturbs leases and timers for a moment.
    ru: Большой скачок времени ненадолго нарушает аренды и таймеры.
  - en: Let chrony start at boot.
    ru: Включить запуск chrony при загрузке.
  - en: Start chrony; it moves the clock to the true time.
    ru: Запустить chrony; он переводит часы на верное время.
  - en: Let systemd-timesyncd start at boot.
    ru: Включить запуск systemd-timesyncd при загрузке.
  - en: Start systemd-timesyncd; it moves the clock to the true time.
    ru: Запустить systemd-timesyncd; он переводит часы на верное время.
  - en: Let ntpsec start at boot.
    ru: Включить запуск ntpsec при загрузке.
  - en: Start ntpsec; it moves the clock to the true time.
    ru: Запустить ntpsec; он переводит часы на верное время.
  - en: Let ntpd start at boot.
    ru: Включить запуск ntpd при загрузке.
  - en: Start ntpd; it moves the clock to the true time.
    ru: Запустить ntpd; он переводит часы на верное время.
  - en: Let ntp start at boot.
    ru: Включить запуск ntp при загрузке.
  - en: Start ntp; it moves the clock to the true time.
    ru: Запустить ntp; он переводит часы на верное время.
  - en: Let openntpd start at boot.
    ru: Включить запуск openntpd при загрузке.
  - en: Start openntpd; it moves the clock to the true time.
    ru: Запустить openntpd; он переводит часы на верное время.
  - en: Renew the API server's certificate if by the true time it is still not valid.
    ru: Обновить сертификат API-сервера, если по верному времени он ещё не действует.
  - en: Restart the API server, which then shows a certificate that is valid.
    ru: 'Перезапустить API-сервер: он предъявит действующий сертификат.'
  - en: The kernel counts time by a good clock
    ru: Ядро считает время по хорошим часам
  - en: 'The kernel counts time by {time.clock-source}: it lost its better clocks, time drifts'
    ru: 'Ядро считает время по {time.clock-source}: лучшие часы потеряны, время уплывает'
  - en: '{time.clock-source}'
    ru: '{time.clock-source}'
  - en: Not known
    ru: Неизвестно
  - en: The hardware clock is kept in UTC
    ru: Аппаратные часы идут по UTC
  - en: 'The hardware clock is kept in local time: after a reboot the node''s clock is hours off until it is synchronised'
    ru: 'Аппаратные часы идут по местному времени: после перезагрузки часы узла уйдут на часы, пока не синхронизируются'
  - en: It is
    ru: Да
  - en: The clock is right to a second
    ru: Часы верны с точностью до секунды
  - en: 'The clock is {time.offset-seconds} s off: etcd warns from one second on'
    ru: 'Часы отстоят на {time.offset-seconds} с: etcd предупреждает начиная с секунды'
  - en: '{time.offset-seconds} s off'
    ru: Отклонение {time.offset-seconds} с
  - en: Clocks of the etcd members agree
    ru: Часы участников etcd согласованы
  - en: etcd says that the clocks of two nodes differ
    ru: etcd сообщает о расхождении часов двух узлов
  - en: the clock is synchronized, and the API server's certificate is valid
    ru: часы синхронизированы, и сертификат API-сервера действителен
  - en: etcd sees no difference
    ru: etcd расхождений не видит
  - en: The date can be true
    ru: Дата может быть верной
  - en: 'The node believes it is {time.now}: every certificate is "not yet valid"'
    ru: 'Узел считает, что сейчас {time.now}: все сертификаты «ещё не действительны»'
  - en: 'The node believes it is {time.now}: every certificate has expired'
    ru: 'Узел считает, что сейчас {time.now}: все сертификаты истекли'
  - en: '{time.now}'
    ru: '{time.now}'
  - en: The time service has not failed
    ru: Служба времени не отказала
  - en: '{subject} has failed'
    ru: '{subject}: отказ'
  - en: It has not
    ru: Не отказала
  - en: One service keeps the clock
    ru: Часы ведёт одна служба
  - en: Two time services run and pull the clock to and fro
    ru: Работают две службы времени и тянут часы в разные стороны
  - en: '{subject}'
    ru: '{subject}'
  - en: None, or one that is not known
    ru: Ни одной, или неизвестная
  - en: The clock is synchronised
    ru: Часы синхронизированы
  - en: The clock is {time.offset-seconds} s away from its time server
    ru: Часы расходятся с сервером времени на {time.offset-seconds} с
  - en: chronyd keeps the clock (stratum {time.chrony-stratum})
    ru: Часы ведёт chronyd (stratum {time.chrony-stratum})
  - en: The system clock is synchronised
    ru: Системные часы синхронизированы
  - en: chronyd runs but has no time source
    ru: chronyd работает, но не имеет источника времени
  - en: Nothing synchronises the clock
    ru: Часы никто не синхронизирует
  - en: It could not be told whether the clock is synchronised
    ru: Синхронизированы ли часы, установить не удалось
  - en: Clock and its synchronisation
    ru: Часы и их синхронизация
  - en: A joining node finds the certificate expired or not yet valid
    ru: Узел при присоединении считает сертификат просроченным или ещё не действующим
  - en: etcd measures that the clocks of two nodes differ
    ru: etcd заметил расхождение часов двух узлов
  - en: A certificate is refused for its dates; the message (of Go before 1.15) does not say at which end
    ru: Сертификат отвергнут из-за срока; по сообщению (Go старше 1.15) не видно, истёк он или ещё не начался
  - en: A certificate is not valid yet, by the clock of who checks it
    ru: Сертификат ещё не действителен по часам проверяющего
  - en: Nothing keeps the clock
    ru: Часы никто не ведёт
  - en: "The clock of a joining node is before the day on which the cluster's certificate was made"
    ru: "Часы присоединяемого узла отстают от момента выпуска сертификата кластера"
  - en: "The clock is before the moment at which this machine made its own certificate"
    ru: "Часы показывают время раньше того, когда эта машина выпустила собственный сертификат"
