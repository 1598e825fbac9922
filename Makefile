# Each target installs what it needs. CONTRIBUTING.md says when to run which.

SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := build

# The debug build takes two minutes, and is enough for rendering and for the tests.
plain := .build/debug/kafka-cloud-init
# The release build takes several times as long, and longer still with debug information.
program := .build/release/kafka-cloud-init
# The executable that users get: the release build, stripped, and unpacked from the archive of `make dist`.
unpacked := .build/unpacked/bin/kafka-cloud-init
# A static executable runs on any Linux distribution of the same architecture. On macOS, the libraries are Homebrew's.
linking = $(if $(filter Darwin,$(shell uname -s)),-Xcc -I$(shell brew --prefix)/include -Xlinker -L$(shell brew --prefix)/lib,-Xswiftc -static-executable)

profiles := $(basename $(notdir $(wildcard profiles/*.yaml)))

# Kafka's jars take 1.1 GB, so the slow tests install them unasked only from a cache. Without them, the tests that run Kafka are skipped.
cached-runtime := $(if $(KAFKA_RUNTIME_CACHE),kafka-runtime)

# How long the parts of `make test` took.
times := .build/test-times.txt

PREFIX ?= /usr/local
share = $(DESTDIR)$(PREFIX)/share

.PHONY: render test slow-test test-all dist-test boot-test boot-tools release-test metrics-test fault-test full-test aws-test plain test-tools test-build \
  build install dist lint format schema goldens tables kafka-runtime bench pause-bench clean

render: plain ## render the shipped profiles into output/; NOT_LAUNCHED=1 passes --not-launched
	$(plain) render $(profiles) $(if $(NOT_LAUNCHED),--not-launched) || { echo 'With make, --not-launched is: make render NOT_LAUNCHED=1' >&2; exit 1; }

# The linters use the core that the build leaves idle while it links or compiles a single module.
# PROGRAM: the executable that the tests run. The default is the debug build. AS_ROOT=1: run the tests under sudo.
test: ## run the linters and all tests except those in Tests/Slow
	rm -f $(times)
	Scripts/timed $(times) packages Scripts/install-packages test
	FAST_TESTS_ONLY=1 $(MAKE) --no-print-directory --jobs=2 timed-test-tools timed-lint timed-test-build
	Scripts/timed $(times) tests Scripts/run-tests --skip-build
	@cat $(times)

timed-%:
	@Scripts/timed $(times) $* $(MAKE) --no-print-directory $*

# SKIP: a pattern of tests to leave out.
slow-test: plain test-tools $(cached-runtime) ## run the tests in Tests/Slow
	Scripts/install-packages slow-test
	Scripts/install-python-tools aws
	Scripts/fetch-cp-all-in-one $(plain) || echo "Could not fetch Confluent's compose files, so their tests are skipped."
	Scripts/run-tests --slow $(if $(SKIP),--skip '$(SKIP)')

test-all: test slow-test ## run both

dist-test: dist plain ## unpack the executable that `make dist` packs, compare it with the debug build, and count its instructions
	Scripts/install-packages bench
	rm -rf .build/unpacked
	mkdir .build/unpacked
	tar --extract --file dist/*.tar.gz --directory .build/unpacked --strip-components 1
	Tests/Harnesses/Distribution/compare $(plain) $(unpacked)
	Benchmarks/instructions.py $(unpacked)

# SCENARIOS: scenario names, or `fast` for those that CI samples. The default is all of them. QEMU=1: boot virtual machines, not containers.
boot-test: plain boot-tools ## boot the user-data under systemd-nspawn (uses sudo; SCENARIOS="reboot power-cut" or fast)
	Tests/Harnesses/RealKafka/boot $(if $(QEMU),--qemu) $(SCENARIOS) | tee .build/boot-test.log

boot-tools: $(cached-runtime) ## install what the boot tests need
	Scripts/install-packages boot-test
	Scripts/unpack-tools busybox compose e2fsprogs procps xfsprogs
	Scripts/install-python-tools aws

# RELEASES: versions. The default is the newest of every release line, followed by the other tests with real Kafka and the distribution tests.
release-parts := $(addprefix release-test-,releases $(if $(RELEASES),,clients connect topics stages tunnel full-disk packages))
release-test: $(release-parts) ## boot Kafka of every release line, and test the packages (uses sudo)

# The Python client comes from a Debian package.
release-test-%: plain boot-tools
	Scripts/install-packages release-test
	$(if $(filter clients,$*),/usr/bin/python3) Tests/Harnesses/RealKafka/$* $(RELEASES)

release-test-packages:
	Scripts/install-packages release-test
	Tests/Harnesses/Distribution/run $(RELEASES)

# CASES: releases with their metadata mode, such as 8.3.0=kraft. The default is the four that differ most.
metrics-test: plain kafka-runtime ## monitor real Kafka with Prometheus, and check that each alert fires and resolves (needs root; 30 minutes)
	Scripts/install-packages metrics-test
	Scripts/unpack-tools prometheus
	Tests/Harnesses/RealKafka/metrics $(CASES)

# SCHEDULES: forms of delivery, or single schedules (Tests/Harnesses/FaultSweep/run --help). The journal lets an interrupted sweep
# resume; a new executable or a finished sweep removes it.
SCHEDULES ?= terraform cloudformation autoscaling launch-template pasted-group
fault-test: plain ## inject four kinds of fault into every AWS call of cluster.sh, against the local API
	Scripts/install-packages slow-test
	Scripts/install-python-tools aws
	[ .build/fault-test.journal -nt $(plain) ] || rm -f .build/fault-test.journal
	set -f; Tests/Harnesses/FaultSweep/run --jobs 2 --journal .build/fault-test.journal $(SCHEDULES) | tee .build/fault-test.log
	rm -f .build/fault-test.journal

# PARTS: names from the table, with wildcards, such as "boot/secured-* slow-test".
PARTS ?= *
full-test: dist-test test-tools boot-tools kafka-runtime ## run all that CI leaves out, on the packed executable; resumes, and ends with a table (needs root)
	Scripts/install-packages slow-test
	PROGRAM=$(CURDIR)/$(unpacked) PATH=$(CURDIR)/.build/tools/bin:$$PATH Scripts/full-test --parts '$(PARTS)' slow-test $(release-parts) metrics-test

aws-test: plain ## test on real AWS in your account (costs money and asks first; AWS_REGION, INSTANCE_TYPE)
	Tests/Harnesses/RealAWS/run

# KAFKA_RUNTIME_CACHE, KAFKA_RUNTIME_DIR and MAVEN_REPOSITORY: see Tests/Harnesses/KafkaRuntime/install.
kafka-runtime: ## download the jars of every Kafka release, for the tests that run real Kafka (1.1 GB on disk)
	Scripts/install-packages kafka-runtime
	Scripts/unpack-tools busybox
	Tests/Harnesses/KafkaRuntime/install

plain: ## build the debug executable
	Scripts/install-packages build
	Scripts/build --product kafka-cloud-init

# Compose comes last, because it replaces the package lists.
test-tools: ## unpack the programs that the tests need, and that should not be installed, into .build/tools
	Scripts/unpack-tools cloud-init e2fsprogs fish procps prometheus xfsprogs compose

test-build: ## build the debug executable and the tests; FAST_TESTS_ONLY=1 leaves out Tests/Slow
	Scripts/install-packages build
	Scripts/build --build-tests

build: ## build the release executable and its manual page
	Scripts/install-packages build
	Scripts/build -c release $(linking) --product kafka-cloud-init
	$(program) completion --manual-page > .build/kafka-cloud-init.1

install: build ## install the program, its manual page, its completion scripts and docs/ under PREFIX (/usr/local)
	install -d $(DESTDIR)$(PREFIX)/bin $(addprefix $(share)/,man/man1 doc/kafka-cloud-init/docs bash-completion/completions zsh/site-functions fish/vendor_completions.d)
	install $(program) $(DESTDIR)$(PREFIX)/bin
	install -m 644 .build/kafka-cloud-init.1 $(share)/man/man1
	install -m 644 docs/*.md $(share)/doc/kafka-cloud-init/docs
	install -m 644 SECURITY.md $(share)/doc/kafka-cloud-init
	$(program) completion bash > $(share)/bash-completion/completions/kafka-cloud-init
	$(program) completion zsh > $(share)/zsh/site-functions/_kafka-cloud-init
	$(program) completion fish > $(share)/fish/vendor_completions.d/kafka-cloud-init.fish

dist: build ## write a tar.gz, a .deb and SHA256SUMS for this architecture to dist/
	Scripts/make-dist

lint: ## check the Swift format, the shell scripts and the Python scripts
	Scripts/install-python-tools
	Scripts/lint | tee .build/lint.log

format: ## format the Swift sources
	swift format --in-place --recursive Plugins Sources Tests Package.swift

schema: plain ## regenerate docs/profile.schema.json
	$(plain) schema > docs/profile.schema.json

# findings.txt collects the diagnostics that the tests of four modules compare.
goldens: ## regenerate Tests/Goldens and the tables in docs/findings.md, docs/node.md and docs/profile.md
	FAST_TESTS_ONLY=1 $(MAKE) --no-print-directory test-build
	rm -f Tests/Goldens/findings.txt
	RENEW_GOLDENS=1 Scripts/run-tests --skip-build \
	  --filter 'GoldenTests|StepTableTests|DiagnosticTableTests/.*comment|^(Profile|Cluster|Compose|Change)Tests\.'

tables: plain kafka-runtime ## regenerate the tables of broker properties, topic settings and instance types from Kafka's jars and moto's data
	Scripts/install-python-tools aws
	RENEW_GOLDENS=1 Scripts/run-tests --filter '^SlowCatalogTests\.'

bench: build ## run the benchmark
	Scripts/install-packages bench
	Benchmarks/run $(program)

pause-bench: plain boot-tools kafka-runtime ## measure what applications see when a node dies (uses sudo; needs an idle host)
	Tests/Harnesses/RealKafka/pauses all

clean: ## remove all build products
	rm -rf .build
