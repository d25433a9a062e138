# Finds the mirrored files that a valid configuration does not use. A successful check or reload says nothing about them.
#
# A file is *read* if the program loads it as configuration, or if such a file names it or a directory above it. Tracing
# the check would not do, because programs open pages and password files only when a request needs them.
#
# An *old copy* is a file outside the mirror that the configuration names, and whose path ends with the name of an unread
# file: /etc/nginx/mime.types for mime.types. A change to that unread file can have no effect, so the check fails. It does
# not fail while the file is unchanged or equals the old copy, or a forgotten path would block every other change.
# shellcheck shell=sh disable=SC2154

# named_paths DIRECTIVES: reads the names of configuration files. Prints FILE:LINE and a path, separated by a tab, for these
# files and the paths in them. DIRECTIVES is a pattern for the words after which a relative path starts at the version.
named_paths() {
    LC_ALL=C awk -v copy="$copy" -v relative="$1" -v separators="[ \\t\\r\"';{}(),=]+" '
        function name(place, directive, path,    file) {
            # With a variable, the path may lead to any file in the directory before it.
            sub(/[^\/]*\$.*/, "", path)
            if (path ~ /^[^\/]/ && relative != "" && directive ~ relative) path = copy "/" path
            if (path !~ /^\//) return
            if (directive == "include" && sub(/[*?[].*/, "", path)) {
                for (file in loaded) if (index(file, path) == 1) print place "\t" file
                return
            }
            print place "\t" path
            if (directive == "%include" || directive == "crt-list") scan(path)
        }
        function scan(file,    line, number, words, count, i, previous) {
            if (scanned[file]++) return
            while ((getline line <file) > 0) {
                number++
                sub(/^[ \t]*;.*/, "", line)
                sub(/(^|[ \t;{}])#.*/, "", line)
                count = split(line, words, separators)
                for (i = 1; i <= count; i++) {
                    if (words[i] == "") continue
                    name(file ":" number, previous, words[i])
                    previous = words[i]
                }
            }
            close(file)
        }
        { loaded[$0] = 1 }
        END {
            for (file in loaded) scan(file)
            for (file in loaded) print file "\t" file
        }'
}

# unread_files SUFFIXES: prints each unread file of the new and the live version. It prints the file again for each possible
# old copy, followed by that line of $copy.paths. SUFFIXES is a pattern for those that the program appends to a path.
unread_files() {
    {
        find "$copy" "$current/" -type f -printf '%P\n' 2>/dev/null || true
        # A symbolic link may lead into the live version.
        cut -f 2 "$copy.paths" | xargs -rd '\n' realpath -m | paste "$copy.paths" -
    } | LC_ALL=C awk -F '\t' -v copy="$(realpath "$copy")" -v live="$(realpath -m "$current")" -v suffixes="$1" '
        function is_read(path,    stem) {
            stem = path
            if (suffixes != "" && sub(suffixes, "", stem) && stem in named) return 1
            do { if (path in named) return 1 } while (sub(/\/[^\/]*$/, "", path))
            return 0
        }
        NF == 1 { files["/" $0] = 1; next }
        index($3 "/", copy "/") == 1 { named[substr($3, length(copy) + 1)] = 1; next }
        index($3 "/", live "/") == 1 { named[substr($3, length(live) + 1)] = 1; next }
        !seen[$2]++ {
            for (rest = $2; sub(/^\/[^\/]*/, "", rest); )
                if (rest in files) old[rest] = old[rest] "\n" substr(rest, 2) "\t" $1 "\t" $2
        }
        END { for (file in files) if (!is_read(file)) print substr(file, 2) old[file] }'
}

# check_unread DIRECTIVES [SUFFIXES]: reads the names of the configuration files that the program has loaded from $copy.
# Notes the unread files, and fails if one of them has changed and has an old copy.
check_unread() {
    named_paths "$1" >"$copy.paths"
    tab=$(printf '\t')
    unread_files "${2-}" | while IFS=$tab read -r file place old; do
        if [ -z "$old" ]; then
            [ ! -f "$copy/$file" ] || printf 'unread %s\n' "$file"
        elif [ -f "$old" ]; then
            problem="${place#"$copy"/} refers to $old instead of the mirrored $file"
            if [ ! -f "$copy/$file" ]; then
                # Deleting the mirrored file is a way to use the other one, but it does not remove any setting.
                printf 'unread %s\n' "$file"
            elif cmp -s "$copy/$file" "$current/$file" || cmp -s "$copy/$file" "$old"; then
                printf '%s: warning: %s\n' "$program" "$problem" >&2
            else
                printf 'error %s\n' "${place#"$copy"/}"
                fail "$problem. Change the path to $current/$file, or delete the mirrored file"
            fi
        fi
    done >"$copy.notes" || is_invalid=true
    note <"$copy.notes"
    [ -z "${is_invalid-}" ]
}
