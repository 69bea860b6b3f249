# The verbs of this repository.
.PHONY: test check verify lint check-python docs reference format golden bench kernels

# Compile, and run the quick tests.
test:
	./mvnw test

# The check of each change: linters, and all tests except the slow ones.
check:
	.ci/run

# The whole check, with the slow tests.
verify:
	.ci/run --all

# All linters and type checkers.
lint:
	.ci/lint

# Style and types of all Python files. Needs flake8 and mypy.
check-python:
	.ci/check-python

# The manual as a site in target/site. Needs Sphinx and MyST.
docs:
	.ci/check-docs

# The generated pages of the manual: parameters, Python and commands.
reference:
	./mvnw -q test -pl cli -am -Dtest=CommandReferenceTest,GeneratedInterfacesTest -Ddocs.renew
	python3 docs/site/reference.py

# Lay out all sources.
format:
	./mvnw -q formatter:format -pl '!examples/maven'

# The case files of known numbers, in both precisions, as a user checks an installation.
golden:
	./entrain verify --precision float64 --shards 1,2,3 engine/src/test/resources/golden/*.h5
	./entrain verify --precision float32 --shards 1,2,3 engine/src/test/resources/golden/*.h5

# The kernels for GPUs, after a change in gpu-worker/src/main/cuda. Needs nvcc 12 or 13.
kernels:
	java gpu-worker/src/main/cuda/CompileKernels.java

# The comparison with the C program at PEER, on an otherwise idle machine.
bench:
	benchmarks/compare.sh $(PEER)
