#!/bin/bash
# Splits each line of kafka-acls options into several lines, each with one operation and one resource.
split_acls() {
  awk -F ' --' '
    /^user / {print}
    /^--/ {
      names = $NF ~ /^resource-pattern-type/ ? " --" $NF : ""
      for (i = 2; i <= NF; i++)
        for (j = i + 1; j <= NF; j++)
          if ($i ~ /^operation/ && $j !~ /^(operation|resource-)/) print $1 " --" $i " --" $j names
    }'
}
