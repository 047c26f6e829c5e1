title: Tags in git survive kills and power failures
why: The result depends on the installed git. Old versions ignore the request for reftable, and store each tag in a file.
source: The setting core.fsync in the manual of git
services:
  db:
    env: { GIT_DEFAULT_REF_FORMAT: reftable }
    prepare: sh -c 'git init -q --bare repo && git --git-dir=repo config core.fsync all'
    command: node git.mjs
    port: 8000
workload: { kind: registers }
swarm: { rounds: 3, faults: [kill, crash] }
expect: { acknowledged-writes: holds }
