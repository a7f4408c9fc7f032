# Completion for quorumlab in fish. See `quorumlab completion --help`.

function __quorumlab_complete
    set -l words (commandline -opc)
    set -l program (string replace -r '^~/' "$HOME/" -- $words[1])
    set -e words[1]
    set -l token (commandline -ct)
    set -l current (string unescape -- "$token")
    command -q $program; or return
    set -l found ($program completion --word=$words --word="$current" 2>/dev/null)

    # Fish completes paths for a command that it does not know, also after "--flag=".
    switch "$found"
        case :files
            complete -C "__quorumlab_path $token"
        case :dirs
            complete -C "__quorumlab_path $token" | string match -- '*/'
        case '?*'
            printf '%s\n' $found
    end
end

complete -c quorumlab -f -a '(__quorumlab_complete)'
