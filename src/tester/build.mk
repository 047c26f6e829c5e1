copy-files += mkdir -p dist/orrery_flow && cp src/tester/race/flow/hook/python/*.py dist/orrery_flow/ &&
copy-files += cp $(addprefix src/tester/services/native/origins/,origins.rb sitecustomize.py) dist/ &&

# The tracer for programs in virtual time, where there is a C compiler for its machine. A package also gets the tracers
# of the other processors for which there is a cross compiler with its C library.
tracer-sources := $(shell find src/tester/services/native -name '*.[ch]' -o -name '*.lds' -o -name build.sh)
processors := $(if $(filter Linux,$(shell uname -s)),x86_64 aarch64)
processor := $(filter $(shell uname -m),$(processors))
own-tracer := $(if $(shell command -v cc 2>/dev/null),$(processor:%=dist/tracers/%/pace))
can-build = $(filter /%,$(shell $(1)-linux-gnu-gcc -print-file-name=libc.a 2>/dev/null))
cross-tracers := $(foreach other,$(filter-out $(processor),$(processors)),$(if $(call can-build,$(other)),dist/tracers/$(other)/pace))

# Most commands need no tracer, so a failure only leaves the file missing. Targets that need it call `require-tracers`.
require-tracers = for tracer in $(1); do [ -x $$tracer ] || { cat $$tracer.log >&2; exit 1; }; done
dist/tracers/%/pace: $(tracer-sources) | dist/.node
	@mkdir -p $(@D)
	@if PROCESSOR=$* src/tester/services/native/build.sh $@ 2>$@.log; then cat $@.log; else rm -f $@; \
	  echo "The tracer, which only real programs need, was not built: $$(tail -n 1 $@.log). See $@.log"; fi >&2
