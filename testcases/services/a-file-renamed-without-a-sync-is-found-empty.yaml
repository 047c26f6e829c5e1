title: A file that is replaced without a sync is found empty after a crash
why: The new name reaches the disk before what was written; a sync before the rename sets the order (a-file-synced-before-its-rename-is-found-whole)
source: Linux, Documentation/admin-guide/ext4.rst, auto_da_alloc
seed: 2
services:
  settings: { file: settings.js, port: 8080, env: { SYNC: "no" } }
faults:
  - { at: 8000, crash: settings1 }
  - { at: 8500, restart: settings1 }
end: 9000
expect: { always: broken }
