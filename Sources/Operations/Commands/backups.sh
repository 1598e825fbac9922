#!/bin/bash
# Sets BACKUPS to one row per snapshot or set-aside volume. Rows with the same time form one backup.
load_backups() {
  load_snapshots
  BACKUPS=$(
    restore_volumes time,broker,id,size,time state!=error | sed 's/$/ volumes/'
    snapshots final,broker,id,size,final state=completed final!=None | sed 's/$/ final/'
    # Snapshots that start within one hour form one backup (Data Lifecycle Manager API reference, CreateRule).
    snapshots started,broker,id,size state=completed backup!=None | sort | awk '
      function flush(broker) { for (broker in rows) print time, rows[broker], "daily"; split("", rows) }
      { minute = substr($1, 12, 2) * 60 + substr($1, 15, 2) }
      substr($1, 1, 10) != substr(time, 1, 10) || minute - start >= 60 || $2 in rows { flush(); start = minute }
      { time = substr($1, 1, 16); rows[$2] = $2 " " $3 " " $4 " " time }
      END { flush() }'
  )
}
backups() { select_rows 'time broker source size taken kind' "$@" <<< "$BACKUPS"; }

# Prints one row per backup, oldest first. The column `missing` lists the brokers that are not in the backup, or "-".
list_backups() {
  local time missing
  for time in $(backups time | LC_ALL=C sort -u); do
    missing=$(nodes broker "broker!=$(backups broker "time=$time")" | paste -sd , -)
    echo "$time ${missing:--} $(backups kind "time=$time" | tail -n 1)"
  done | select_rows 'time missing kind' "$@"
}
