# `make` leaves a runnable ./Application; `make help` lists the rest.
# Every step leaves a file whose time says when it was last done, so a second run has nothing to do.

MAKEFLAGS += --no-builtin-rules --no-print-directory --jobs=2
.DELETE_ON_ERROR:
.DEFAULT_GOAL := all

bin := node_modules/.bin
# Each checker works out the shared types anew. With two, and fewer collections, tsc takes a third less processor time.
tsc = GOGC=400 $(bin)/tsc $(1) --checkers 2
# What the build writes into src; .gitignore lists the same.
generated := src/api/scenario-fields.ts src/scenario
src := $(shell find src -mindepth 1 $(patsubst %,-path % -prune -o,src/web $(generated)) -print)
page := $(shell find src/web -not -name '*.md' -not -path '*/pictures*'; find testcases -name '*.conf' -o -name '*.yaml')
# The runner knows the suites, and refuses any other name.
suite-goals := $(filter-out test-real test-arm64,$(filter test-%,$(MAKECMDGOALS)))
# One test file or folder: `make test FILE=test/base/lib/lru.test.ts`. What ava is told besides: `make test AVA=--tap`.
FILE ?=
AVA ?=
export AVA
# Takes suites of test/suites.ts.
run-tests = sh test/run-tests.sh $@ $(or $(FILE),$(1))

bundle := $(bin)/esbuild --bundle --platform=node --target=node20 --log-level=warning --outdir=dist --out-extension:.js=.cjs \
  --define:import.meta.url=bundleUrl '--banner:js=const bundleUrl = require("node:url").pathToFileURL(__filename).href;' \
  --alias:string-width=./src/cli/string-width.ts --minify-whitespace --minify-syntax --line-limit=160 \
  --external:esbuild --external:undici --external:lmdb --external:bullmq --external:ioredis $(patsubst %,--external:@opentelemetry/%,exporter-trace-otlp-http resources sdk-trace-base)

.PHONY: all test test-real test-arm64 $(suite-goals) times soak site package pack docs screenshots lint format bench clean help

all: Application ## build ./Application (the default); `make lint` checks the types

test: $(if $(findstring browser,$(FILE)),dist/.site) $(if $(findstring package,$(FILE)),dist/.packed) Application dist/.tests ## run the quick tests, or some: FILE=test/store/node
	@$(call run-tests,computing)

test-real: Application dist/.tests dist/.site dist/.packed ## run the slow tests, and those with real commands, clusters, Redis and Chromium
	@$(call run-tests,real)

test-browser test-cli test-store: dist/.site
test-package: dist/.packed
$(suite-goals): test-%: Application dist/.tests
	@$(call run-tests,$*)

times: dist/.tests ## copy the times of the last test, test-real and lint into test/times.tsv
	@node dist/test/write-times.js $(wildcard $(patsubst %,dist/batches/%/times,lint test-real test))

# An emulated Arm machine, whose disk is built once. test/arm64/README.md lists what this needs.
arm-image := $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/orrery-arm64
$(arm-image)/root.img: test/arm64/build-image.sh test/arm64/init package-lock.json
	@test/arm64/build-image.sh $(@D)

arm-tests := test/arm64 test/runner/inspect $(patsubst %,test/systems/native/%.test.ts,files/view servers/servers snapshot/servers snapshot/states \
  $(addprefix tracer/,calls go machine processes repeat signals sockets waits))
# The disk lacks these programs. Any other test that would be skipped fails.
not-on-arm := Ruby Java MariaDB MongoDB nginx haproxy store.rs

test-arm64: Application dist/.tests dist/tracers/aarch64/pace $(arm-image)/root.img ## run tests of real programs on an emulated Arm machine
	@node dist/test/write-batches.js dist/batches/$@ $(or $(FILE),$(arm-tests))
	@test/arm64/run.sh $(arm-image) "NO_SKIPS=1 $(bin)/ava --serial --timeout=60m $(not-on-arm:%=--match='!*%*') $(AVA) dist/batches/$@/*.js"

# Each target soak-NAME below is one line of `make soak`, and also runs alone. So is soak-swarm/NAME for each swarm.
soak-lines = $(patsubst testcases/%.yaml,soak-%,$(shell grep -rl '^swarm:' testcases --include='*.yaml' --exclude-dir=databases | sort)) \
  $(shell sed -n 's/^\(soak-[a-z0-9-]*\):.*/\1/p' Makefile)
soak-tests = SOAK=1 $(bin)/ava --timeout=$(1) $(patsubst %,dist/test/%.test.js,$(2))
soaking := Application dist/.tests
# A line that lacks a program fails, since it would otherwise pass without having run.
soak-%: export NO_SKIPS = 1
# Without FIRST_SEED, each soak tries other seeds.
FIRST_SEED ?= $$(($$(date +%s) % 80000 + 1))
seed-count = 1000
soak-swarm/bounded-replicas: seed-count = 5000
$(addprefix soak-swarm/,transactions bank locks purged-locks transactions-on-lost-disks): seed-count = 10000
sweep = first=$(FIRST_SEED); ./Application sweep $< --seeds $$first..$$((first + $(seed-count) - 1))

soak: $(soaking) ## run long tests, and sweep all swarms: FIRST_SEED=1
	@MAKEFLAGS= sh test/run-soak.sh $(FIRST_SEED) $(soak-lines)

soak-swarm/%: testcases/swarm/%.yaml Application
	@$(sweep)
soak-regression/%: testcases/regression/%.yaml Application
	@$(sweep)
soak-findings: $(soaking)
	@$(call soak-tests,60m,systems/servers/findings)
soak-rounds: $(soaking)
	@$(call soak-tests,120m,systems/servers/rounds)
soak-raft: $(soaking)
	@$(call soak-tests,60m,runner/search/explore/raft/raft)
soak-grade: $(soaking)
	@$(bin)/ava --timeout=30m dist/test/runner/search/grade/known-bugs.soak.js
soak-raft-findings: $(soaking)
	@$(bin)/ava --timeout=120m dist/test/runner/search/explore/raft/findings.soak.js
soak-computing: $(soaking)
	@SOAK=1 AVA="$$AVA --timeout=20m" $(call run-tests,computing slow services mutants)
soak-commands: $(soaking)
	@$(call soak-tests,30m,cli/init-store cli/store-inputs systems/transports/inputs.programs cli/repeat runner/search/flow/routes systems/compose/model.cli)
soak-clusters: $(soaking)
	@$(call soak-tests,30m --serial,$(addprefix store/server/,cluster replacement full-stop corrected-clocks controller/memory-recovery))
soak-mixed-versions: $(soaking)
	@$(bin)/ava --timeout=10m --serial $(patsubst %,dist/test/store/server/%.soak.js,mixed-versions rolling-upgrade)
soak-deleted-keys: $(soaking)
	@$(call soak-tests,60m,store/server/deleted-keys)
soak-native: $(soaking)
	@$(call soak-tests,60m,$(addprefix systems/native/,files/power-failure files/random-calls files/crash-states postgresql launcher servers/servers tracer/kill tracer/repeat))
soak-disks: $(soaking)
	@$(bin)/ava --timeout=20m dist/test/systems/native/files/stores.soak.js
soak-failover: $(soaking)
	@$(bin)/ava --timeout=20m dist/test/systems/native/clusters/failover.soak.js
soak-snapshots: $(soaking)
	@$(call soak-tests,60m,systems/native/snapshot/servers systems/native/snapshot/leaks)
soak-race: $(soaking)
	@$(call soak-tests,30m,runner/search/race/apps runner/search/race/spellings/spellings runner/search/race/stores/postgres)
soak-explore: $(soaking)
	@$(call soak-tests,30m,runner/search/explore/explore)
soak-rewordings: $(soaking)
	@$(call soak-tests,20m --serial,systems/transports/rewordings.programs)
soak-busy: $(soaking)
	@$(call soak-tests,20m,systems/services/busy/threads.programs)
soak-samples: $(soaking)
	@$(call soak-tests,20m,runner/run/read-sample.services)
soak-traffic: $(soaking)
	@$(call soak-tests,20m,sim/traffic/decoder systems/servers/traffic systems/servers/story)

site: dist/.site ## build the player: dist/site works from any web server, offline

package: dist/.package ## build all that `npm pack` takes

pack: dist/.package ## make the file that a project installs
	@node src/api/pack/check-tracer.mjs && sh src/api/pack/pack.sh .

lint: dist/.lint dist/.tests ## check format, lint rules, types, and the rules of test/tidy
	@sh test/run-tests.sh $@ tidy

format: node_modules/.package-lock.json ## rewrite sources in the one format, with safe lint fixes
	@$(bin)/biome check --write

bench bench-live bench-detector bench-caches: Application dist/.tests dist/.site ## run benchmarks, or some: BENCH='kernel large'
	@node dist/test/bench/$(patsubst bench-%,%/,$(filter-out bench,$@))main.js $(BENCH)

docs: Application dist/.tests ## write tables and outputs of the docs anew, from the code
	@node dist/test/docs/write.js

screenshots: Application dist/.tests dist/.site ## make the pictures of the docs anew, or some: PICTURES=services
	@node dist/test/browser/screenshots.js $(PICTURES)
	@pngquant --speed 1 --nofs --strip --force --ext .png $(patsubst %,src/web/pictures/%.png,$(or $(PICTURES),*))

clean: ## remove all that was built or logged; keeps node_modules
	rm -rf dist out Application ./*.log $(generated)

help: ## list these targets
	@sed -n 's/^\([a-z][a-z-]*\).*:.*## \(.*\)/make \1|\2/p' Makefile | awk -F'|' '{ printf "%-17s %s\n", $$1, $$2 }'
	@echo 'make test-SUITE   run one suite of test/suites.ts, such as slow, cli or store'

# The lock file has no addresses, so npm would first fetch the list of all versions of each package. It prefers a
# shrinkwrap file, which has them for the time of the installation. A registry with other addresses takes the slow way.
npm-ci := npm ci --ignore-scripts --no-audit --no-fund
node_modules/.package-lock.json: package-lock.json
	@trap 'rm -f npm-shrinkwrap.json' EXIT INT TERM; \
	  node src/api/pack/add-addresses.mjs "$$(npm config get registry)" <$< >npm-shrinkwrap.json && $(npm-ci) || \
	  { rm npm-shrinkwrap.json && $(npm-ci); }
	@touch $@

# The types of a scenario object, from the schema. The compiler needs them, so esbuild builds their generator.
src/api/scenario-fields.ts: node_modules/.package-lock.json $(src)
	@$(bin)/esbuild --bundle --platform=node --log-level=warning --outfile=dist/pack/scenario-types.cjs src/api/pack/scenario-types.ts
	@node dist/pack/scenario-types.cjs >$@

# Paths of a built checkout that programs written for 0.1.0 import. Each re-exports the file that took its place.
old-paths := src/scenario/protocol.ts dist/src/client/client.js dist/src/client/client.d.ts

src/scenario/protocol.ts: Makefile
	@mkdir -p $(@D) && echo "export type * from '../sim/scenario/protocol.ts';" >$@

dist/src/client/client.js dist/src/client/client.d.ts: Makefile | dist/.client
	@mkdir -p $(@D) && echo "export * from '../../client/store/client/client.js';" >$@

sources := node_modules/.package-lock.json tsconfig.json $(src) src/api/scenario-fields.ts

dist/.client: $(sources)
	@$(call tsc,-p src/tsconfig.client.json)
	@touch $@

# Checks the types, and compiles for the tests. The bundles are made from the sources, and do not wait for it.
dist/.sources: $(sources)
	@$(call tsc,-b src)
	@cp src/store/server/grpc/*.proto dist/src/store/server/grpc/
	@touch $@

# The tracer for programs in virtual time, where there is a C compiler for its machine. A package also gets the tracers
# of the other processors for which there is a cross compiler with its C library.
tracer-sources := $(shell find src/systems/native -name '*.[ch]' -o -name '*.lds' -o -name build.sh)
processors := $(if $(filter Linux,$(shell uname -s)),x86_64 aarch64)
processor := $(filter $(shell uname -m),$(processors))
own-tracer := $(if $(shell command -v cc 2>/dev/null),$(processor:%=dist/tracers/%/pace))
can-build = $(filter /%,$(shell $(1)-linux-gnu-gcc -print-file-name=libc.a 2>/dev/null))
cross-tracers := $(foreach other,$(filter-out $(processor),$(processors)),$(if $(call can-build,$(other)),dist/tracers/$(other)/pace))

dist/tracers/%/pace: $(tracer-sources)
	@PROCESSOR=$* src/systems/native/build.sh $@
	@mkdir -p dist/src/systems/native && ln -sfn ../../../tracers dist/src/systems/native/tracers

# The player as one script, which `--report` puts into a page with the recorded run.
dist/report.js: $(sources) $(filter-out testcases/%,$(page))
	@$(bin)/vite build --config src/web/vite.report.config.ts --logLevel warn

# The names in these are shortened too. All but the last consist largely of other packages. For a stack trace of a classic
# testcase with its names, `./Application run FILE` takes the main bundle.
short-bundles := $(patsubst %,dist/%.cjs,compose openapi codecs smtp classic)

dist/.bundles: $(sources) package.json
	@$(bundle) --metafile=dist/bundles.json orrery=src/cli/main.ts classic=src/cli/classic.ts live=src/cli/live/entry.ts \
	  compose=src/systems/compose/entry.ts openapi=src/runner/search/flow/openapi/entry.ts codecs=src/systems/node/codecs/entry.ts \
	  application=src/cli/start.ts index=src/api/entry.ts library=src/api/index.ts \
	  $(foreach entry,check client,$(entry)=src/api/$(entry).ts) protocol=src/sim/scenario/protocol.ts redis=src/systems/redis/main.ts \
	  $(foreach entry,http smtp,$(entry)=src/systems/stand-ins/$(entry).ts) origins=src/systems/node/origins/preload.ts \
	  flow-hook=src/runner/search/flow/hook/preload.ts
	@$(bin)/esbuild $(short-bundles) --minify --format=cjs --platform=node --target=node20 --line-limit=160 --outdir=dist \
	  --out-extension:.js=.cjs --allow-overwrite --log-level=warning
	@mkdir -p dist/orrery_flow && cp src/runner/search/flow/hook/python/*.py dist/orrery_flow/
	@cp src/store/server/grpc/*.proto $(addprefix src/systems/native/origins/,origins.rb sitecustomize.py) dist/
	@touch $@

# V8's code caches are written by a run, and anew with each bundle. With the word `run` it takes the main bundle.
# The tracer comes first: it needs no packages, and is compiled while they are installed.
Application: $(own-tracer) dist/report.js dist/.bundles | $(old-paths)
	@chmod +x dist/application.cjs && install src/cli/launcher.sh dist/launcher.cjs && ln -sf dist/launcher.cjs $@
	@rm -rf dist/*.cache && mkdir -p dist/warm-up
	@cd dist/warm-up && ORRERY_WRITE_CODE_CACHE=live ../../$@ run $(addprefix ../../testcases/,read.conf quorum/an-acknowledged-write-survives-one-crash.yaml) >read.log && \
	  ORRERY_WRITE_CODE_CACHE=1 ../../$@ ../../testcases/read.conf >read.log
	@rm -r dist/warm-up

dist/.tests: dist/.sources test/tsconfig.json $(shell find test -mindepth 1)
	@$(call tsc,-b test)
	@touch $@

dist/.site: dist/.sources $(page)
	@$(bin)/vue-tsc -p src/web
	@$(bin)/vite build --config src/web/vite.config.ts --logLevel warn
	@touch $@

# What the npm package holds besides: types, one file for each entry, and the licences of what the bundles hold.
dist/.package: Application dist/.site $(cross-tracers)
	@$(bin)/dts-bundle-generator --silent --no-check --config src/api/pack/types.json
	@node dist/src/api/pack/notices.js dist/bundles.json dist/third-party.txt
	@touch $@

# The name of a packed file in dist, which all tests of the package install.
dist/.packed: dist/.package
	@sh src/api/pack/pack.sh dist >$@

dist/.lint: .biome.json dist/.sources $(page) $(shell find test testcases -mindepth 1)
	@$(bin)/biome check --error-on-warnings
	@$(call tsc,-p testcases/protocols)
	@mkdir -p dist && touch $@
