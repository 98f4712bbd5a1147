# shellcheck shell=bash
# Who publishes Weft: reads packaging/publisher, and the key that WEFT_SIGNING_KEY names.

publisher() { # repository, maintainer or security; prints nothing for one that is not filled in
    sed -n "s/^$1=[[:space:]]*\(.*[^[:space:]]\)[[:space:]]*\$/\1/p" "$root/packaging/publisher" | tail -n 1
}

require_sound_publisher() {
    local name value web='https://[^[:space:]<>"]+' mail='[^[:space:]<>"@:]+@[^[:space:]<>"@]+'
    local -A forms=([repository]=$web [maintainer]="[^<>,]+ <$mail>" [security]="$mail|$web")
    for name in "${!forms[@]}"; do
        value=$(publisher "$name")
        [[ -z $value || $value =~ ^(${forms[$name]})$ ]] ||
            fail "the $name in packaging/publisher has the wrong form: $value" "the comment above that line gives the form"
    done
}

# A package must name one. No mail reaches the domain "invalid".
package_maintainer() {
    local maintainer
    maintainer=$(publisher maintainer)
    printf '%s\n' "${maintainer:-No maintainer - not for publication <nobody@unpublished.invalid>}"
}

publisher_key() { # in ASCII; prints nothing without WEFT_SIGNING_KEY
    [[ -z ${WEFT_SIGNING_KEY:-} ]] || gpg --armor --export-options export-minimal --export -- "$WEFT_SIGNING_KEY"
}

# Machines get a renewed key only with an upgrade, which apt refuses once their key has expired.
key_expires_within_a_year() {
    ! gpg --faked-system-time "$(date -d '1 year' +%s)" --with-colons --list-keys -- "$WEFT_SIGNING_KEY" 2>/dev/null |
        awk -F : '$1 == "pub" && $12 ~ /S/ { signs = 1 } END { exit !signs }'
}
