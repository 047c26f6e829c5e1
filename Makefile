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
# The sources that a step has listed in a file when it last ran, or else all.
inputs = $(or $(wildcard $(shell grep -sv ^node_modules $(1))),$(src))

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

-include test/soak.mk
soak: Application dist/.tests ## run long tests, and sweep all swarms: FIRST_SEED=1
	@MAKEFLAGS= sh test/run-soak.sh $(FIRST_SEED) $(soak-lines)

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
src/api/scenario-fields.ts: node_modules/.package-lock.json $(call inputs,dist/inputs/scenario-types.cjs.txt)
	@node src/api/pack/bundle.mjs pack/scenario-types.cjs
	@node dist/pack/scenario-types.cjs >$@

# Paths of a built checkout that programs written for 0.1.0 import. Each re-exports the file that took its place.
old-paths := src/scenario/protocol.ts dist/src/client/client.js dist/src/client/client.d.ts

src/scenario/protocol.ts: Makefile
	@mkdir -p $(@D) && echo "export type * from '../sim/scenario/protocol.ts';" >$@

dist/src/client/client.js dist/src/client/client.d.ts: Makefile | dist/.client
	@mkdir -p $(@D) && echo "export * from '../../client/store/client/client.js';" >$@

sources := node_modules/.package-lock.json tsconfig.json $(src) src/api/scenario-fields.ts

dist/.client: node_modules/.package-lock.json tsconfig.json src/tsconfig.client.json $(call inputs,dist/.client)
	@$(call tsc,-p src/tsconfig.client.json)
	@cd dist/client && find * -name '*.js' | sed 's|\(.*\)js|src/\1ts|' >../.client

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

# The player that `--report` puts into a page. Vite is slow, so the node's code is added with the bundles.
dist/pack/report.js: $(filter-out src/store/node% testcases/% $(generated),$(sources) $(page)) | src/api/scenario-fields.ts
	@$(bin)/vite build --config src/web/vite.report.config.ts --logLevel warn

dist/.bundles: $(sources) package.json dist/pack/report.js
	@touch $@.start && node src/api/pack/bundle.mjs
	@mkdir -p dist/orrery_flow && cp src/runner/search/flow/hook/python/*.py dist/orrery_flow/
	@cp src/store/server/grpc/*.proto $(addprefix src/systems/native/origins/,origins.rb sitecustomize.py) dist/
	@mv $@.start $@

# The tracer comes first: it needs no packages, and is compiled while they are installed.
Application: $(own-tracer) dist/.bundles | $(old-paths)
	@install src/cli/launcher.sh dist/launcher.new && mv dist/launcher.new dist/launcher.cjs && ln -sf dist/launcher.cjs $@
	@sh src/api/pack/warm-up.sh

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
	@node dist/src/api/pack/notices.js dist/inputs dist/third-party.txt
	@touch $@

# The name of a packed file in dist, which all tests of the package install.
dist/.packed: dist/.package
	@sh src/api/pack/pack.sh dist >$@

dist/.lint: .biome.json dist/.sources $(page) $(shell find test testcases -mindepth 1)
	@$(bin)/biome check --error-on-warnings
	@$(call tsc,-p testcases/protocols)
	@mkdir -p dist && touch $@
