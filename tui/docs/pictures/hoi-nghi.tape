# Films the conference of 2020 for the Vietnamese handbook, with the keys of its five-minute tour.
# Run it through .ci/film, which builds thuky, sets FILM_HOME and appends the minutes of this very meeting.
#
# Ctrl+B is F4, and Ctrl+G is F9. Each step waits until the footer names the next one, and then sleeps,
# because thuky ignores a second F4 within 0.7 seconds.
Output film.gif
Require thuky

Set Shell bash
Set FontFamily "JetBrains Mono"
Set FontSize 18
Set Width 1240
Set Height 760
Set Padding 12
Set Framerate 12
Set TypingSpeed 50ms
Set WaitTimeout 60s
Set Theme "Builtin Dark"

Hide
# Until the alternate screen has been left once, it keeps lines that scroll off, and Wait reads the wrong rows.
Type "tput smcup; tput rmcup" Enter
Type "HOME=${FILM_HOME:?} XDG_CACHE_HOME= XDG_DATA_HOME= COLORTERM=truecolor thuky --lang vi demo --kind year-end" Enter
Wait+Screen /F4  Bắt đầu mục 1:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Cả 13 đơn vị có mặt/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Bắt đầu mục 2:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Bắt đầu mục 3:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Biểu quyết: Thông qua chương/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Ghi/ Sleep 750ms
Type "13" Ctrl+B Wait+Screen /F4  Nhấn Enter để xác nhận/ Sleep 750ms
Enter Sleep 750ms
Ctrl+B Wait+Screen /F4  Ghi người trình bày/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Ghi .Enter/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Bắt đầu mục 4.2:/ Sleep 750ms

# The secretary types a sentence and a list, and records an action.
Show
Sleep 1s
Type "Cụm hoàn thành kế hoạch năm." Sleep 500ms
Escape Sleep 400ms
Ctrl+B Wait+Screen /F4  Ghi người trình bày/ Sleep 750ms
Type "Năm 2021 có hai việc chính:" Enter
Type "- Đăng ký thi đua;" Enter
Type "Sơ kết sáu tháng." Sleep 600ms
Ctrl+D Wait+Screen /Thực hiện/
Type "Hoàn thiện báo cáo" Enter Type "Thư ký" Sleep 400ms
Ctrl+S Wait+Screen /Thư ký: Hoàn thiện/ Sleep 2s

# The scores are approved, and the first two units are nominated.
Hide
Escape Sleep 750ms
Ctrl+B Wait+Screen /F4  Ghi .Enter/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Bắt đầu mục 5:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Ghi người xin phát biểu/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Không còn ai, làm tiếp/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Bắt đầu mục 6:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Biểu quyết: Thông qua bảng/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Ghi/ Sleep 750ms
Type "13" Ctrl+B Wait+Screen /F4  Nhấn Enter để xác nhận/ Sleep 750ms
Enter Sleep 750ms
Ctrl+B Wait+Screen /F4  Đề cử Cờ thi đua Ngành Tư pháp/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Không còn ai, làm tiếp/ Sleep 750ms
Type "dan su" Sleep 300ms Enter Wait+Screen /Ai đề cử/ Sleep 300ms Enter Wait+Screen /gõ để tìm/ Sleep 400ms
Type "ke hoach" Sleep 300ms Enter Wait+Screen /Ai đề cử/ Sleep 300ms Enter Wait+Screen /gõ để tìm/ Sleep 400ms
Ctrl+G Sleep 750ms

# The room sees each nomination as it is made.
Show
Sleep 600ms
Type "phap luat quoc te" Sleep 300ms Enter Wait+Screen /Ai đề cử/ Sleep 300ms Enter Wait+Screen /gõ để tìm/ Sleep 800ms
Type "van de chung" Sleep 300ms Enter Wait+Screen /Ai đề cử/ Sleep 300ms Enter Wait+Screen /gõ để tìm/ Sleep 800ms
Type "khen thuong" Sleep 300ms Enter Wait+Screen /Ai đề cử/ Sleep 300ms Enter Wait+Screen /gõ để tìm/ Sleep 1500ms

# The tellers are chosen, and the first ballot papers are counted.
Hide
Ctrl+G Sleep 400ms
Escape Sleep 750ms
Ctrl+B Wait+Screen /F4  In phiếu cho Cờ thi đua Ngành/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Để sau, làm tiếp/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Bắt đầu mục 8:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Biểu quyết: Bầu Tổ kiểm phiếu/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Ghi/ Sleep 750ms
Type "13" Ctrl+B Wait+Screen /F4  Nhấn Enter để xác nhận/ Sleep 750ms
Enter Sleep 750ms
Ctrl+B Wait+Screen /F4  Bỏ phiếu Cờ thi đua Ngành Tư/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Ghi/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Phát phiếu: Cờ thi đua Ngành/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Ghi/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Kiểm phiếu: Cờ thi đua Ngành/ Sleep 750ms
Type "1235" Enter Wait+Screen /thu về 1 / Sleep 200ms
Type "1235" Enter Wait+Screen /thu về 2 / Sleep 200ms
Type "2345" Enter Wait+Screen /thu về 3 / Sleep 200ms
Type "1235" Enter Wait+Screen /thu về 4 / Sleep 200ms
Type "123" Enter Wait+Screen /thu về 5 / Sleep 200ms
Type "235" Enter Wait+Screen /thu về 6 / Sleep 200ms
Type "1235" Enter Wait+Screen /thu về 7 / Sleep 200ms
Type "1235" Enter Wait+Screen /thu về 8 / Sleep 200ms

# The count goes on, with an over-marked paper, on the secretary's screen and in the room view.
Show
Sleep 600ms
Type "12345" Sleep 900ms Enter Sleep 500ms
Type "1234" Enter Wait+Screen /thu về 10 / Sleep 500ms
Type "1234" Enter Wait+Screen /thu về 11 / Sleep 500ms
Ctrl+G Sleep 900ms
Type "1235" Enter Sleep 700ms
Type "1245" Enter Sleep 700ms
Ctrl+G Sleep 200ms

# The result is declared, and the chair reads the names.
Ctrl+B Wait+Screen /F4  Nhấn Enter để xác nhận/ Sleep 750ms
Sleep 900ms
Enter Sleep 400ms
Ctrl+G Sleep 1100ms
Enter Sleep 900ms
Enter Sleep 900ms
Enter Sleep 900ms
Enter Sleep 1600ms

# The second vote is counted, and the conference runs to its close.
Hide
Ctrl+G Sleep 750ms
Ctrl+B Wait+Screen /F4  Để sau, làm tiếp/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Bỏ phiếu Cờ thi đua Chính/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Ghi/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Phát phiếu: Cờ thi đua Chính/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Ghi/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Kiểm phiếu: Cờ thi đua Chính/ Sleep 750ms
Type "23" Enter Wait+Screen /thu về 1 / Sleep 200ms
Type "23" Enter Wait+Screen /thu về 2 / Sleep 200ms
Type "12" Enter Wait+Screen /thu về 3 / Sleep 200ms
Type "23" Enter Wait+Screen /thu về 4 / Sleep 200ms
Type "24" Enter Wait+Screen /thu về 5 / Sleep 200ms
Type "23" Enter Wait+Screen /thu về 6 / Sleep 200ms
Type "23" Enter Wait+Screen /thu về 7 / Sleep 200ms
Type "14" Enter Wait+Screen /thu về 8 / Sleep 200ms
Type "23" Enter Wait+Screen /thu về 9 / Sleep 200ms
Type "3" Enter Wait+Screen /thu về 10 / Sleep 200ms
Type "12" Enter Wait+Screen /thu về 11 / Sleep 200ms
Type "23" Enter Wait+Screen /thu về 12 / Sleep 200ms
Type "23" Enter Wait+Screen /thu về 13 / Sleep 200ms
Ctrl+B Wait+Screen /F4  Nhấn Enter để xác nhận/ Sleep 750ms
Enter Sleep 750ms
Ctrl+B Wait+Screen /F4  Ghi Trưởng, Phó năm sau/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Để sau, làm tiếp/ Sleep 750ms
Type "Bạch Quốc An" Ctrl+B Wait+Screen /F4  Bắt đầu mục 11:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  13 đơn vị ký giao ước/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Bắt đầu mục 12:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Giới thiệu người phát biểu:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Hãy chọn một dòng, rồi Enter/ Sleep 750ms
Enter Sleep 750ms
Ctrl+B Wait+Screen /F4  Để sau, làm tiếp/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Kết thúc phát biểu:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Bắt đầu mục 13:/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Biểu quyết: Thông qua biên/ Sleep 750ms
Ctrl+B Wait+Screen /F4  Ghi/ Sleep 750ms
Type "13" Ctrl+B Wait+Screen /F4  Nhấn Enter để xác nhận/ Sleep 750ms
Enter Sleep 750ms
Ctrl+B Wait+Screen /F4  Nhấn Enter để xác nhận/ Sleep 750ms
Enter Sleep 1500ms
Ctrl+Q Sleep 1s
Enter Sleep 1s
