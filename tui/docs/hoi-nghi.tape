# Films the conference of 2020 for the Vietnamese handbook. .ci/film runs it from the top of the repository.
Output tui/docs/hoi-nghi.gif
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
Type "home=$(mktemp -d) && go build -o $home/thuky . && HOME=$home XDG_CACHE_HOME= XDG_DATA_HOME= COLORTERM=truecolor $home/thuky --lang vi demo --kind year-end"
Enter
Wait+Screen@300s /Ổn định tổ chức/
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Down@150ms 7
Space
Sleep 400ms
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
Type "12"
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
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Type "12"
Ctrl+B
Sleep 900ms
Enter
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Wait+Screen /Không còn ai/
Type "dan su"
Sleep 300ms
Enter
Sleep 400ms
Enter
Sleep 400ms
Type "ke hoach"
Sleep 300ms
Enter
Sleep 400ms
Enter
Sleep 400ms
Type "phap luat quoc te"
Sleep 300ms
Enter
Sleep 400ms
Enter
Sleep 400ms

# Nominations.
Show
Sleep 500ms
Type "van de chung"
Sleep 250ms
Enter
Sleep 350ms
Enter
Sleep 350ms
Type "khen thuong"
Sleep 250ms
Enter
Sleep 350ms
Enter
Sleep 350ms
Escape
Sleep 1500ms

# Off camera, the tellers are chosen and the first ballot papers are counted.
Hide
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Ctrl+B
Sleep 900ms
Type "12"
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
Ctrl+B
Sleep 900ms
Wait+Screen /Kiểm phiếu: /
Type "1235"
Enter
Sleep 300ms
Type "1235"
Enter
Sleep 300ms
Type "2345"
Enter
Sleep 300ms
Type "1235"
Enter
Sleep 300ms
Type "123"
Enter
Sleep 300ms
Type "235"
Enter
Sleep 300ms
Type "1235"
Enter
Sleep 300ms
Show

# The count, with an over-marked paper, on the secretary's screen and in the room view.
Sleep 600ms
Type "12345"
Sleep 900ms
Enter
Sleep 400ms
Type "1234"
Enter
Sleep 400ms
Type "1234"
Enter
Sleep 400ms
Ctrl+G
Sleep 900ms
Type "1235"
Enter
Sleep 700ms
Type "1245"
Enter
Sleep 700ms
Ctrl+G
Sleep 200ms

# The result is declared, and the chair reads the names.
Ctrl+B
Sleep 1600ms
Enter
Sleep 300ms
Ctrl+G
Sleep 1100ms
Enter
Sleep 900ms
Enter
Sleep 900ms
Enter
Sleep 900ms
Enter
Sleep 1600ms
