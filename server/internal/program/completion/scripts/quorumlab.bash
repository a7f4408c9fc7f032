# Completion for quorumlab in bash 4 or later. See `quorumlab completion --help`.

_quorumlab() {
    # Bash also splits words at = and :, so rejoin the pieces that have no space between them.
    local line=${COMP_LINE:0:COMP_POINT} rest piece i
    local -a words=() found=()
    for ((i = 0; i <= COMP_CWORD; i++)); do
        rest=${line#"${line%%[![:space:]]*}"}
        piece=${COMP_WORDS[i]}
        ((i == COMP_CWORD)) && piece=$rest
        if ((i > 0)) && [[ $rest == "$line" ]]; then
            words[${#words[@]} - 1]+=${piece//[\"\']/}
        else
            words+=("${piece//[\"\']/}")
        fi
        line=${rest#"$piece"}
    done

    local program=${words[0]/#\~\//$HOME/} current=${words[${#words[@]} - 1]}
    words=("${words[@]:1}")
    mapfile -t found < <("$program" completion "${words[@]/#/--word=}" 2>/dev/null)

    COMPREPLY=()
    case ${found[0]-} in
    '') ;;
    :files) compopt -o default ;;
    :dirs) compopt -o dirnames ;;
    *)
        # Bash replaces only $2, the part of the current word after the last = or :.
        COMPREPLY=("${found[@]#"${current%"$2"}"}")
        if [[ ${found[0]} == */ ]]; then compopt -o nospace; fi
        ;;
    esac
}

complete -F _quorumlab quorumlab
