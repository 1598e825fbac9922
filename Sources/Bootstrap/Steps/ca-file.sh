#!/bin/bash
# Prints the CA that all nodes share, which the operator copies to each of them.
print_ca() {
  cat "$AUTHORITY_FILE" || fail "the CA file $AUTHORITY_FILE is missing. Copy it there, readable only by root."
}
