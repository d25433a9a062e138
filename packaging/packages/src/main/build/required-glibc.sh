#!/bin/sh
# required-glibc.sh DIRECTORY...: prints the newest glibc version that any ELF file in the directories needs, and that file.
# Fails if no file needs glibc. An ELF file stores the names of the symbol versions that it needs as plain text.
set -e
export LC_ALL=C
grep -rlaF GLIBC_ "$@" | while IFS= read -r file; do
    head -c 4 "$file" | grep -qax '.ELF' || continue
    grep -aoE 'GLIBC_(2\.[0-9]+|ABI_DT_RELR)' "$file" | sed 's/ABI_DT_RELR/2.36/; s/GLIBC_//' | sort -V | tail -n 1 |
        while read -r version; do echo "$version $file"; done
done | sort -V | tail -n 1 | grep . || { echo "required-glibc: no ELF file in $* needs glibc" >&2 && exit 1; }
