# Films a club's annual meeting: typing the minutes, nominations, a count and the winners.
# Run it through .ci/film, which builds thuky, sets FILM_HOME and appends the minutes of this very meeting.
#
# Ctrl+B is F4, and Ctrl+G is F9. Each step waits until the footer names the next one, and then sleeps,
# because thuky ignores a second F4 within 0.7 seconds.
Output film.gif
Require thuky

Set Shell bash
Set FontFamily "JetBrains Mono"
Set FontSize 22
Set Width 1200
Set Height 760
Set Padding 12
Set Framerate 12
Set TypingSpeed 50ms
Set WaitTimeout 60s
Set Theme "Builtin Dark"

Hide
# Until the alternate screen has been left once, it keeps lines that scroll off, and Wait reads the wrong rows.
Type "tput smcup; tput rmcup" Enter
Type "HOME=${FILM_HOME:?} XDG_CACHE_HOME= XDG_DATA_HOME= COLORTERM=truecolor thuky --lang en demo --kind annual" Enter
Wait+Screen /F4  Start item 1:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Mark all 9 present/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Start item 2:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Record approval of the last/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Save/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Start item 3.1:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Start item 3.2:/ Sleep 750ms

# The secretary types a sentence and a table, and records a motion and an action.
Show
Sleep 1s
Type "The spring show drew 140 visitors." Sleep 500ms
Escape Sleep 400ms
Ctrl+B Wait+Screen /F4  Start item 4:/ Sleep 750ms
Space Sleep 300ms
Type "|Income" Tab Type "Spending" Tab Type "In the bank" Enter
Type "|---" Tab Type "---" Tab Type "---" Enter
Type "|£980" Tab Type "£740" Tab Type "£1,260" Enter Sleep 600ms
Hide
Ctrl+P Type "put a motion" Sleep 400ms Enter Wait+Screen /Moved by/
Show
Type "That the accounts be adopted" Sleep 400ms
Ctrl+S Wait+Screen /In favour/ Sleep 500ms
Type "9" Sleep 400ms
Ctrl+B Wait+Screen /F4  Press Enter to confirm/ Sleep 750ms
Sleep 500ms
Enter Wait+Screen /RESOLVED/ Sleep 800ms
Ctrl+D Wait+Screen /Add action/
Type "Order the spring bulbs" Enter Type "gus" Sleep 300ms Enter Sleep 400ms
Ctrl+S Wait+Screen /Gus Gorse: Order/ Sleep 1500ms
Screenshot typing.png Sleep 500ms

# Two stand for Chair.
Hide
Escape Sleep 750ms
Ctrl+B Wait+Screen /F4  Nominate for Chair/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Done/ Sleep 750ms
Type "dan" Sleep 300ms Enter Wait+Screen /Who nominated/ Sleep 300ms Enter Wait+Screen /type to filter/ Sleep 400ms
Type "eve" Sleep 300ms Enter Wait+Screen /Who nominated/ Sleep 300ms Enter Wait+Screen /type to filter/ Sleep 400ms
Ctrl+B Wait+Screen /F4  Close nominations for Chair:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Print the ballot papers for Chair/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Skip/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Nominate for Committee/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Done/ Sleep 750ms
Ctrl+G Wait+Screen /F9 working view/ Sleep 500ms

# The room sees each nomination for the committee as it is made.
Show
Sleep 600ms
Type "ada" Sleep 300ms Enter Wait+Screen /Who nominated/ Sleep 300ms Enter Wait+Screen /type to filter/ Sleep 700ms
Type "ben" Sleep 300ms Enter Wait+Screen /Who nominated/ Sleep 300ms Enter Wait+Screen /type to filter/ Sleep 700ms
Type "fay" Sleep 300ms Enter Wait+Screen /Who nominated/ Sleep 300ms Enter Wait+Screen /type to filter/ Sleep 700ms
Type "gus" Sleep 300ms Enter Wait+Screen /Who nominated/ Sleep 300ms Enter Wait+Screen /type to filter/ Sleep 1500ms
Screenshot nomination.png Sleep 500ms

# The Chair is elected, and the first ballot papers for the committee are counted.
Hide
Ctrl+G Sleep 400ms
Escape Sleep 750ms
Ctrl+B Wait+Screen /F4  Print the ballot papers for Committee/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Skip/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Start item 5:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Open the vote on Chair/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Save/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Issue ballot papers: Chair/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Save/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Count: Chair/ Sleep 750ms
Type "2" Enter Wait+Screen /returned 1 / Sleep 200ms
Type "1" Enter Wait+Screen /returned 2 / Sleep 200ms
Type "2" Enter Wait+Screen /returned 3 / Sleep 200ms
Type "2" Enter Wait+Screen /returned 4 / Sleep 200ms
Type "1" Enter Wait+Screen /returned 5 / Sleep 200ms
Type "2" Enter Wait+Screen /returned 6 / Sleep 200ms
Type "2" Enter Wait+Screen /returned 7 / Sleep 200ms
Type "1" Enter Wait+Screen /returned 8 / Sleep 200ms
Type "2" Enter Wait+Screen /returned 9 / Sleep 200ms
Ctrl+B Wait+Screen /F4  Press Enter to confirm/ Sleep 750ms
Enter Sleep 750ms
Ctrl+B Wait+Screen /F4  Save/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Issue ballot papers: Committee/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Save/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Count: Committee/ Sleep 750ms
Type "123" Enter Wait+Screen /returned 1 / Sleep 200ms
Type "134" Enter Wait+Screen /returned 2 / Sleep 200ms
Type "123" Enter Wait+Screen /returned 3 / Sleep 200ms
Type "13" Enter Wait+Screen /returned 4 / Sleep 200ms

# The count goes on, on the secretary's screen and in the room view.
Show
Sleep 600ms
Type "234" Enter Wait+Screen /returned 5 / Sleep 600ms
Type "123" Enter Wait+Screen /returned 6 / Sleep 600ms
Type "134" Sleep 800ms
Screenshot count.png Sleep 300ms
Enter Sleep 400ms
Ctrl+G Sleep 900ms
Type "123" Enter Sleep 800ms
Type "12" Enter Sleep 800ms
Ctrl+G Sleep 200ms

# The result is declared, and the chair reads the names.
Ctrl+B Wait+Screen /F4  Press Enter to confirm/ Sleep 750ms
Sleep 900ms
Enter Wait+Screen /Declared/ Sleep 300ms
Ctrl+G Sleep 1s
Enter Sleep 900ms
Enter Sleep 900ms
Enter Sleep 1200ms
Screenshot result.png Sleep 300ms

# The meeting closes.
Hide
Ctrl+G Sleep 750ms
Ctrl+B Wait+Screen /F4  Close the meeting/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Press Enter to confirm/ Sleep 750ms
Enter Sleep 1500ms
Ctrl+Q Sleep 1s
Enter Sleep 1s
