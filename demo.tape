# Films a page of minutes as it is typed. Put thuky on your PATH, and run "vhs demo.tape".
# vhs does not record slides in real type, so .ci/film makes the README's film in xterm.
#
# Ctrl+P is F2.
Output film.gif
Require thuky

Set Shell bash
Set FontFamily "JetBrains Mono"
Set FontSize 23
Set Width 1200
Set Height 792
Set Padding 12
Set Framerate 12
Set TypingSpeed 45ms
Set WaitTimeout 60s
Set Theme "Builtin Dark"

Hide
# Until the alternate screen has been left once, it keeps lines that scroll off, and Wait reads the wrong rows.
Type "tput smcup; tput rmcup" Enter
Type "HOME=$(mktemp -d) XDG_CACHE_HOME= XDG_DATA_HOME= COLORTERM=truecolor thuky --lang en" Enter
Wait+Screen /Take minutes now/ Sleep 750ms
Up Enter Wait+Screen /Type here/

# The margin says what each line records.
Show
Sleep 1s
Type "Present: Ada Acorn (chair), Ben Bramble, Gus Gorse." Enter Sleep 500ms
Type "# Spring show" Enter
Type "Last year's show drew 140 visitors." Enter
Type "Agreed: to hold the show in May." Enter Sleep 600ms
Type "Action: Gus to book the hall by 6 March." Enter Sleep 900ms
Type "# Accounts" Enter
Type "Agreed: to keep the subscription at £12." Enter
Type "Action: Ben to send reminders by 1 February." Enter Sleep 2s

# The meeting closes, and another screen lists its actions.
Hide
Ctrl+P Sleep 500ms Type "close the meeting" Enter Wait+Screen /Close the meeting\?/ Sleep 750ms
Enter Wait+Screen /Organisation/ Sleep 500ms
Type "Sampleton Garden Club" Enter Wait+Screen /F4  Name the secretary/ Sleep 750ms
Escape Sleep 750ms Type "6" Sleep 750ms Right Sleep 1500ms
Show
Sleep 2500ms

Hide
Ctrl+Q Sleep 1s
Enter Sleep 1s
