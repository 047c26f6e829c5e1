title: A file that is synced before it takes the place of another is found whole after a crash
why: What the new name stands for is on the disk before the name is; without the sync it may not be (a-file-renamed-without-a-sync-is-found-empty)
source: Linux, Documentation/admin-guide/ext4.rst, auto_da_alloc
seed: 2
services:
  settings: { file: settings.js, port: 8080, env: { SYNC: "yes" } }
faults:
  - { at: 8000, crash: settings1 }
  - { at: 8500, restart: settings1 }
end: 9000
expect: { always: holds }
