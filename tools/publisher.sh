# shellcheck shell=bash
# Reads packaging/publisher.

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
