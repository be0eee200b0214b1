# The film of the main job: papers are counted before the hall, the result is declared, the minutes are there. Under 25
# seconds. It makes tui/demo.gif and the two stills of the pages.
Output tui/demo.gif
Require go

Set Shell bash
Set FontFamily "JetBrains Mono"
Set FontSize 15
Set Width 1260
Set Height 720
Set Padding 12
Set Framerate 12
Set TypingSpeed 60ms
Set Theme "Builtin Dark"

# What leads up to the count is not filmed: all are present, five nominees, the papers handed out, five of them counted.
Hide
Type "go build -o /tmp/thuky-film . && clear && COLORTERM=truecolor /tmp/thuky-film --lang en --db $(mktemp -d)/demo.db demo"
Enter
Wait+Screen /Attendance and apologies/
Enter
Sleep 500ms
Enter
Sleep 500ms
Type "2"
Sleep 300ms
Ctrl+A
Sleep 500ms
Type "4"
Sleep 300ms
Type "+planning"
Sleep 300ms
Enter
Sleep 300ms
Enter
Sleep 300ms
Type "+international law"
Sleep 300ms
Enter
Sleep 300ms
Enter
Sleep 300ms
Type "+civil"
Sleep 300ms
Enter
Sleep 300ms
Enter
Sleep 300ms
Type "+emulation"
Sleep 300ms
Enter
Sleep 300ms
Enter
Sleep 300ms
Type "+inspectorate"
Sleep 300ms
Enter
Sleep 300ms
Enter
Sleep 300ms
Space
Sleep 300ms
Type "5"
Sleep 300ms
Enter
Sleep 500ms
Enter
Sleep 500ms
Enter
Sleep 500ms
Enter
Sleep 500ms
Type "1234"
Enter
Sleep 300ms
Type "1235"
Enter
Sleep 300ms
Type "123"
Enter
Sleep 300ms
Type "1234"
Enter
Sleep 300ms
Type "123"
Enter
Sleep 1s
Show

# Papers on the console, one of them with a mark too many.
Sleep 1s
Type "1234"
Sleep 300ms
Enter
Sleep 400ms
Type "12345"
Sleep 1s
Enter
Sleep 400ms
Type "234"
Sleep 800ms
Screenshot tui/count.png
Enter
Sleep 500ms

# The same count as the hall sees it.
Ctrl+G
Sleep 800ms
Type "124"
Enter
Sleep 500ms
Type "1234"
Enter
Sleep 500ms
Type "234"
Enter
Sleep 500ms
Type "1234"
Enter
Sleep 500ms
Type "123"
Enter
Sleep 1500ms
Ctrl+G

# The result with its arithmetic, declared before the hall: the winners one by one.
Ctrl+R
Sleep 2s
Enter
Sleep 1500ms
Ctrl+G
Enter
Sleep 1200ms
Enter
Sleep 1200ms
Screenshot tui/result.png
Enter
Sleep 500ms
Enter
Sleep 500ms
Enter
Sleep 1s
Ctrl+G
Escape

# The minutes as they stand.
Type "7"
Sleep 1500ms
PageDown
Sleep 1s
PageDown
Sleep 2500ms
