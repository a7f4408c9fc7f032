#compdef quorumlab
# Completion for quorumlab in zsh. See `quorumlab completion --help`.

_quorumlab() {
    local program=${(Q)words[1]/#\~\//$HOME/}
    local -a typed found
    typed=("${(@Q)words[2,CURRENT-1]}" "${(Q)PREFIX}")
    found=(${(f)"$($program completion "--word=${^typed[@]}" 2>/dev/null)"})

    case $found[1] in
    :files) compset -P 1 '-*='; _files ;;
    :dirs) compset -P 1 '-*='; _files -/ ;;
    *)
        local result=1
        compadd -S '' -- ${(M)found:#*/} && result=0
        compadd -- ${found:#*/} && result=0
        return result
        ;;
    esac
}

# Autoloaded from $fpath, this file is the function's body. Otherwise it is being sourced.
if [[ $funcstack[1] == _quorumlab ]]; then
    _quorumlab "$@"
else
    compdef _quorumlab quorumlab
fi
