"""The harness for `make boot-test`. The scenarios are in scenarios.py, and the entry point is ../run."""
