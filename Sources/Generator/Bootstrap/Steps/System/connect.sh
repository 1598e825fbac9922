#!/bin/bash
# connect HOST:PORT SCRIPT [PREFIX...]: runs the script with a TCP connection as descriptor 3.
connect() {
  "${@:3}" timeout 15 bash -c "exec 3<> /dev/tcp/${1/://} && $2" 2> /dev/null
}
