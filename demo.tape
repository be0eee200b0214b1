# Films a club's annual meeting: nominations, the count, the winners and the minutes. Ctrl+B is F4, and Ctrl+G is F9.
# .ci/film runs this tape, appends the printed minutes, and combines the two screenshots with them for the README.
Output tui/docs/demo.gif
Require go

Set Shell bash
Set FontFamily "JetBrains Mono"
Set FontSize 18
Set Width 1240
Set Height 760
Set Padding 12
Set Framerate 12
Set TypingSpeed 60ms
Set Theme "Builtin Dark"

Hide
Type "home=$(mktemp -d) && go build -o $home/thuky . && HOME=$home XDG_CACHE_HOME= XDG_DATA_HOME= COLORTERM=truecolor $home/thuky --lang en demo --kind annual"
Enter
Wait+Screen@300s /Attendance and apologies/
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Wait+Screen /Start item 4/
Type "The accounts were received."
Sleep 400ms
Escape
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Type "dan"
Sleep 300ms
Enter
Sleep 400ms
Enter
Sleep 400ms
Type "eve"
Sleep 300ms
Enter
Sleep 400ms
Enter
Sleep 400ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Wait+Screen /Nominate: Committee/
Type "ada"
Sleep 300ms
Enter
Sleep 400ms
Enter
Sleep 400ms
Type "ben"
Sleep 300ms
Enter
Sleep 400ms
Enter
Sleep 400ms

# Four stand for the committee.
Show
Sleep 500ms
Type "fay"
Sleep 150ms
Enter
Sleep 250ms
Enter
Sleep 250ms
Type "gus"
Sleep 150ms
Enter
Sleep 250ms
Enter
Sleep 250ms
Escape
Sleep 1300ms

# Off camera, the Chair is elected and the first ballot papers for the committee are counted.
Hide
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Wait+Screen /Count: Chair/
Type "2"
Enter
Sleep 300ms
Type "1"
Enter
Sleep 300ms
Type "2"
Enter
Sleep 300ms
Type "2"
Enter
Sleep 300ms
Type "1"
Enter
Sleep 300ms
Type "2"
Enter
Sleep 300ms
Type "2"
Enter
Sleep 300ms
Type "1"
Enter
Sleep 300ms
Type "2"
Enter
Sleep 300ms
Ctrl+B
Sleep 900ms
Enter
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Wait+Screen /Count: Committee/
Type "123"
Enter
Sleep 300ms
Type "134"
Enter
Sleep 300ms
Type "123"
Enter
Sleep 300ms
Type "13"
Enter
Sleep 300ms
Show

# The count on the secretary's screen and in the room view.
Sleep 600ms
Type "234"
Enter
Sleep 500ms
Type "123"
Enter
Sleep 500ms
Type "134"
Sleep 700ms
Screenshot tui/docs/count.png
Sleep 200ms
Enter
Sleep 400ms
Ctrl+G
Sleep 900ms
Type "123"
Enter
Sleep 800ms
Type "12"
Enter
Sleep 800ms
Ctrl+G
Sleep 200ms

# The result is declared, and the chair reads the names.
Ctrl+B
Sleep 1700ms
Enter
Sleep 300ms
Ctrl+G
Sleep 1200ms
Enter
Sleep 1100ms
Enter
Sleep 1100ms
Enter
Sleep 1200ms
Screenshot tui/docs/result.png
Sleep 300ms

# The meeting closes, and the minutes appear.
Hide
Ctrl+G
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Wait+Screen /Close the meeting\?/
Enter
Sleep 1500ms
Ctrl+P
Type "minutes signed"
Sleep 500ms
Enter
Sleep 900ms
Enter
Sleep 1500ms
Show
Sleep 2s
