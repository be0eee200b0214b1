# Functions with which .ci/film drives thuky in a real xterm, which shows the images that vhs does not record.
# They keep their files in the current folder, which is also thuky's home.

frames=0

# start ARGUMENT... runs thuky on a display of its own, until the calling shell exits.
start() {
  mkfifo display
  Xvfb -displayfd 3 -screen 0 1920x1080x24 -nolisten tcp 3>display 2>xterm.log &
  trap 'kill $(jobs -p) 2>/dev/null; wait' EXIT
  read -r number <display
  export DISPLAY=:$number LC_ALL=C.UTF-8
  # By default, xterm drops images wider than 1000 pixels and does not report its cell size.
  # The Print key writes the text of the screen to a pipe.
  mkfifo printer
  env -u TMUX -u STY HOME="$PWD" XDG_CACHE_HOME= XDG_DATA_HOME= COLORTERM=truecolor \
    xterm -u8 -ti vt340 -tn xterm-256color -geometry 102x30+0+0 -b 0 -bw 0 -bg black -fg gray80 \
    -fa 'JetBrains Mono' -fs 14.4 -xrm '*numColorRegisters: 256' -xrm '*maxGraphicSize: 1920x1080' \
    -xrm '*disallowedWindowOps: 20,21' -xrm '*printerCommand: cat >printer' -xrm '*printerAutoClose: true' \
    -xrm '*printAttributes: 0' -xrm '*VT100.translations: #override <Key>Print: print()' -e thuky "$@" 2>>xterm.log &
  window=$(timeout 60 xdotool search --sync --onlyvisible --class xterm)
  xdotool mousemove 1919 1079 windowfocus --sync "$window"
  await F4
}

# screen prints the text on the screen.
screen() { xdotool key Print && timeout 30 cat printer; }

# shows TEXT reports whether the screen has the text.
shows() { [[ $(screen) == *"$1"* ]]; }

# await TEXT waits until the screen has the text. If it never does, await prints the screen and fails.
await() {
  for _ in {1..60}; do
    shows "$1" && return
    sleep 0.5
  done
  echo "the screen never showed “$1”:" >&2
  screen >&2
  return 1
}

# press KEY... presses keys by their X names. It pauses, because thuky ignores a second F4 within 0.7 seconds.
press() {
  for key; do
    xdotool key "$key"
    sleep 1
  done
}

# write TEXT types the text. xdotool lends a key to each accented letter for a moment, and a busy xterm misses the
# letter unless it is typed slowly.
write() {
  local delay=80
  [[ $1 != *[![:ascii:]]* ]] || delay=700
  xdotool type --delay "$delay" -- "$1"
}

# enter TEXT... types each text, and presses Enter after it.
enter() {
  for text; do
    write "$text"
    press Return
  done
}

# advance LABEL presses F4 until the next step begins with the label.
advance() {
  for _ in {1..20}; do
    shows " F4  $1" && return
    press F4
  done
  await " F4  $1"
}

# shot FILE saves a screenshot once two in a row agree. It ignores the top row, in which a timer runs.
shot() {
  local previous='' current=none
  until [[ $current == "$previous" ]]; do
    sleep 0.5
    import -silent -window "$window" "$1"
    previous=$current current=$(convert "$1" -chop 0x30 rgb:- | cksum)
  done
}

# frame SECONDS adds a screenshot to frames.txt, which is a playlist for ffmpeg.
frame() {
  local file=frame-$((++frames)).png
  shot "$file"
  printf 'file %s\nduration %s\n' "$file" "$1" >>frames.txt
}
