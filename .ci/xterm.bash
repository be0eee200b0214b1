# Functions with which .ci/film drives thuky in a real xterm, which shows slides in real type.
# They keep their files in the current folder, which is also thuky's home.

# start ARGUMENT... runs thuky on a display of its own, until the calling shell exits. To get another terminal,
# set the variables model, geometry and points.
start() {
  rm -f display printer
  mkfifo display
  Xvfb -displayfd 3 -screen 0 1400x900x24 -nolisten tcp 3>display 2>xterm.log &
  trap 'kill $(jobs -p) 2>/dev/null; wait' EXIT
  read -r number <display
  export DISPLAY=:$number LC_ALL=C.UTF-8
  # By default, xterm drops images wider than 1000 pixels and does not report its cell size.
  # The Print key writes the text of the screen to a pipe.
  mkfifo printer
  env -u TMUX -u STY HOME="$PWD" XDG_CACHE_HOME= XDG_DATA_HOME= COLORTERM=truecolor \
    xterm -u8 -ti "${model-vt340}" -tn xterm-256color -geometry "${geometry-102x30}+0+0" -b 0 -bw 0 \
    -bg black -fg gray80 -fa 'JetBrains Mono' -fs "${points-14.4}" \
    -xrm '*numColorRegisters: 256' -xrm '*maxGraphicSize: 1920x1080' \
    -xrm '*disallowedWindowOps: 20,21' -xrm '*printerCommand: cat >printer' -xrm '*printerAutoClose: true' \
    -xrm '*printAttributes: 0' -xrm '*VT100.translations: #override <Key>Print: print()' -e thuky "$@" 2>>xterm.log &
  window=$(timeout 60 xdotool search --sync --onlyvisible --class xterm)
  xdotool mousemove 1399 899 windowfocus --sync "$window"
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

# settle waits until the text below the top row, in which a timer runs, has stopped changing and is saved.
settle() {
  local previous='' current=none
  until [[ $current == "$previous" && ! $current =~ saving…|đang\ (lưu|ghi)… ]]; do
    sleep 0.2
    previous=$current current=$(screen | tail -n +2)
  done
}

# press KEY... presses keys by their X names, and waits up to ten seconds for each to change the screen.
press() {
  local key before
  for key; do
    before=$(screen | tail -n +2)
    xdotool key "$key"
    for _ in {1..50}; do
      [[ $(screen | tail -n +2) == "$before" ]] || break
      sleep 0.2
    done
    settle
    [[ $key != F4 ]] || sleep 0.5 # thuky ignores a second F4 within 0.7 seconds
  done
}

# write TEXT types the text, which must be ASCII, because a busy xterm misses other letters.
write() { xdotool type --delay 40 -- "$1" && settle; }

# enter TEXT... types each text, and presses Enter after it.
enter() {
  for text; do
    write "$text"
    press Return
  done
}

# insert LINE... pastes the lines, which may have any letters.
insert() {
  local IFS=$'\n'
  printf %s "$*" | xclip 2>>xterm.log
  press shift+Insert
}

# shot FILE saves a screenshot as a PPM file, once two in a row agree below the top row.
shot() {
  local previous='' current=none
  until [[ $current == "$previous" ]]; do
    sleep 0.3
    import -silent -depth 8 -window "$window" "$1"
    previous=$current current=$(tail -c +120000 "$1" | cksum)
  done
}
