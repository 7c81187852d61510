# error in line 3: needs remote.log.storage.system.enable
name: remote storage is disabled
topics: { t: { config: { remote.storage.enable: true } } }
