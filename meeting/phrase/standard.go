package phrase

import (
	"slices"

	"thuky/meeting/lang"
)

// standardPhrases are the default sentences of documents, with the same
// placeholders in each language. The layouts follow the Vietnamese decree NĐ
// 30/2020/NĐ-CP. The wording follows the custom of emulation clusters, which
// are groups of organisations that compete for awards. Package paper cites the
// source of each document.
//
// Never remove a key or a placeholder: stored meeting records have custom texts
// that were validated against them. A new key needs a new version of the events
// that store custom texts.
var standardPhrases = slices.Concat(minutesPhrases, formPhrases, cuePhrases)

// minutesPhrases are the names and signature labels of all documents, and the
// sentences of the minutes.
var minutesPhrases = []Phrase{
	{Key: "names.minutes", Text: lang.Text{"BIÊN BẢN", "Minutes"}},
	{Key: "names.count", Text: lang.Text{"BIÊN BẢN KIỂM PHIẾU", "Tellers' report"}},
	{Key: "names.log", Text: lang.Text{"NHẬT KÝ NHẬP PHIẾU", "Record of ballot papers"}},
	{Key: "names.proposal", Text: lang.Text{"TỜ TRÌNH", "Proposal"}},
	{Key: "names.list", Text: lang.Text{"DANH SÁCH ĐỀ NGHỊ KHEN THƯỞNG", "Proposed awards"}},
	{Key: "names.pledge", Text: lang.Text{"BẢN GIAO ƯỚC THI ĐUA", "Pledge"}},
	{Key: "names.follow-ups", Text: lang.Text{"DANH MỤC THEO DÕI THỰC HIỆN Ý KIẾN CHỈ ĐẠO, GIAO ƯỚC", "Action list"}},
	{Key: "names.signin", Text: lang.Text{"DANH SÁCH ĐIỂM DANH, KÝ TÊN", "Attendance sheet"}},
	{Key: "names.register", Text: lang.Text{"DANH SÁCH ĐĂNG KÝ THI ĐUA", "Register of entries"}},
	{Key: "names.scores", Text: lang.Text{"BẢNG ĐIỂM THI ĐUA", "Table of scores"}},
	{Key: "names.programme", Text: lang.Text{"CHƯƠNG TRÌNH", "Agenda"}},
	{Key: "names.runsheet", Text: lang.Text{"CHƯƠNG TRÌNH ĐIỀU HÀNH", "Running order"}},
	{Key: "names.invitation", Text: lang.Text{"GIẤY MỜI", "Notice"}},
	{Key: "names.conclusions", Text: lang.Text{"THÔNG BÁO", "Decisions and actions"}},
	{Key: "names.extract", Text: lang.Text{"TRÍCH SAO", "Certified extract"}},
	{Key: "names.tally", Text: lang.Text{"PHIẾU KIỂM", "Tally sheet"}},

	{Key: "signatures.secretary", Text: lang.Text{"THƯ KÝ", "Secretary"}},
	{Key: "signatures.chair", Text: lang.Text{"CHỦ TỌA", "Chair"}},
	{Key: "signatures.chairs", Text: lang.Text{"TM. ĐOÀN CHỦ TỌA", "On behalf of the Chairs"}},
	{Key: "signatures.head-teller", Text: lang.Text{"TỔ TRƯỞNG", "Head teller"}},
	{Key: "signatures.teller", Text: lang.Text{"THÀNH VIÊN", "Teller"}},
	{Key: "signatures.tellers", Text: lang.Text{"TỔ KIỂM PHIẾU", "Tellers"}},
	{Key: "signatures.member", Text: lang.Text{"THÀNH VIÊN", "Member"}},
	{Key: "signatures.witness", Text: lang.Text{"LÃNH ĐẠO CHỨNG KIẾN", "Witness"}},
	{Key: "signatures.units", Text: lang.Text{"ĐẠI DIỆN CÁC ĐƠN VỊ KÝ GIAO ƯỚC", "Signed for the members"}},
	{Key: "signatures.hint", Text: lang.Text{"(Ký, ghi rõ họ tên)", "(Signature, name and date)"}},

	{Key: "minutes.begun", Text: lang.Text{"Thời gian bắt đầu", "Opened"}},
	{Key: "minutes.place", Text: lang.Text{"Địa điểm", "Place"}},
	{Key: "minutes.attendance", Text: lang.Text{"Thành phần tham dự", "Attendance"}},
	{Key: "minutes.guests", Text: lang.Text{"Đại biểu", "In attendance"}},
	{Key: "minutes.members", Text: lang.Text{"Đơn vị thành viên", "Present"}},
	{
		Key:  "minutes.sums",
		Text: lang.Text{"triệu tập {tổng số} đơn vị; có mặt {có mặt}; vắng có lý do {có lý do}; vắng không lý do {không lý do}.", "{present} of {total} member(s)"},
	},
	{
		Key:  "minutes.sums-unmarked",
		Text: lang.Text{"triệu tập {tổng số} đơn vị; chưa điểm danh {chưa điểm danh}; có mặt {có mặt}; vắng có lý do {có lý do}; vắng không lý do {không lý do}.", "{present} of {total} member(s), {unmarked} not marked"},
	},
	{Key: "minutes.sums-planned", Text: lang.Text{"triệu tập {tổng số} đơn vị.", "of {total} member(s)"}},
	{
		Key:  "minutes.quorum",
		Text: lang.Text{"Hội nghị được tiến hành khi có mặt {tỷ lệ}: cần {số cần} trên {tổng số} đơn vị.", "Quorum: {needed}, {share}."},
	},
	{Key: "minutes.came", Text: lang.Text{"Khi điểm danh có mặt {số} đơn vị.", "Present at the start: {number}."}},
	{Key: "minutes.came-later", Text: lang.Text{"Từ {giờ} có mặt {số} đơn vị.", "From {time}: {number}."}},
	{Key: "minutes.chairs", Text: lang.Text{"Chủ trì (chủ tọa)", "Chair"}},
	{Key: "minutes.secretaries", Text: lang.Text{"Thư ký (người ghi biên bản)", "Secretary"}},
	{Key: "minutes.tellers", Text: lang.Text{"Tổ kiểm phiếu", "Tellers"}},
	{Key: "minutes.course", Text: lang.Text{"Nội dung (theo diễn biến Hội nghị)", "Business"}},
	{
		Key:  "minutes.enough",
		Text: lang.Text{"Kết quả điểm danh: có mặt {số} trên {tổng số} đơn vị thành viên, đủ điều kiện tiến hành Hội nghị.", "A quorum was present: {number} of {total} member(s)."},
	},
	{
		Key:  "minutes.not-enough",
		Text: lang.Text{"Kết quả điểm danh: có mặt {số} trên {tổng số} đơn vị thành viên, chưa đủ điều kiện tiến hành Hội nghị.", "There was no quorum: {number} of {total} member(s) attended."},
	},
	{Key: "minutes.skipped", Text: lang.Text{"Không tiến hành.", "Not taken."}},
	{Key: "minutes.skipped-why", Text: lang.Text{"Không tiến hành. Lý do: {lý do}.", "Not taken: {reason}."}},
	{Key: "minutes.other", Text: lang.Text{"Nội dung khác", "Other business"}},
	{
		Key:  "minutes.left",
		Text: lang.Text{"Các nội dung trong chương trình chưa tiến hành: {nội dung}.", "Agenda items not reached: {text}."},
	},
	{
		Key:  "minutes.followed-up",
		Text: lang.Text{"Việc thực hiện {số} ý kiến chỉ đạo, nội dung giao ước của {hội nghị}: đã thực hiện {số xong}, chưa hoàn thành {số chưa xong}.", "Actions from {meeting}: {done} done, {open} open."},
	},
	{
		Key:  "minutes.scored",
		Text: lang.Text{"Kết quả chấm điểm của {số} đơn vị, từ cao xuống thấp:", "Scores, the highest first:"},
	},
	{Key: "minutes.unscored", Text: lang.Text{"Chưa có điểm: {đơn vị}.", "No score yet: {members}."}},
	{
		Key:  "minutes.registered",
		Text: lang.Text{"{danh hiệu}: có {số} {loại} đăng ký, đều đủ điều kiện.", "{title}: {number} entered and eligible."},
	},
	{
		Key:  "minutes.registered-struck",
		Text: lang.Text{"{danh hiệu}: có {số} {loại} đăng ký; {số không đủ} {loại} không đủ điều kiện (lý do: {lý do}); còn {số còn lại} {loại}.", "{title}: {number} entered, {ineligible} not eligible, {remaining} remaining."},
	},
	{
		Key:  "minutes.registered-all",
		Text: lang.Text{"Tính chung {số danh hiệu} danh hiệu: có {số} lượt đăng ký; {số không đủ} lượt không đủ điều kiện; còn {số còn lại} lượt.", "On the {titles} lists together: {number} entered, {ineligible} not eligible, {remaining} remaining."},
	},
	{
		Key:  "minutes.nominated",
		Text: lang.Text{"{danh hiệu}: có {số} {loại} được giới thiệu:", "Nominations for {title}:"},
	},
	{Key: "minutes.list-closed", Text: lang.Text{"Hội nghị chốt danh sách gồm {số} {loại}.", "{number} {kind} stood."}},
	{
		Key:  "minutes.drawn",
		Text: lang.Text{"Danh sách {cách biểu quyết} gồm các {loại} đã được chọn để {mục đích}.", "The candidates were those chosen for {purpose}."},
	},
	{Key: "minutes.committed", Text: lang.Text{"Nội dung giao ước thi đua năm {năm}:", "Commitments for {year}:"}},
	{
		Key:  "minutes.signed",
		Text: lang.Text{"Đại diện {số} trên {tổng số} đơn vị đã ký giao ước thi đua năm {năm}: {đơn vị}.", "The pledge for {year} was signed for {number} of {total} member(s)."},
	},
	{Key: "minutes.unsigned", Text: lang.Text{"Chưa ký: {đơn vị}.", "Not signed: {members}."}},
	{Key: "minutes.directed", Text: lang.Text{"Ý kiến chỉ đạo:", "Actions:"}},
	{Key: "minutes.directed-by", Text: lang.Text{"Ý kiến chỉ đạo của {người}:", "Actions requested by {person}:"}},
	{Key: "minutes.decisions", Text: lang.Text{"Các quyết định của Hội nghị", "Resolutions"}},
	{
		Key:  "minutes.heads",
		Text: lang.Text{"Hội nghị nghe công bố Quyết định số {số} ngày {ngày} của {cơ quan} cử {danh sách} năm {năm}.", "Appointments for {year} were announced: {list}."},
	},
	{Key: "minutes.amendments", Text: lang.Text{"Đính chính", "Corrections"}},
	{
		Key:  "minutes.amended",
		Text: lang.Text{"Lúc {giờ}, {người} đính chính: {nội dung}. Lý do: {lý do}.", "Corrected at {time}, at the request of {person}: {text}. Reason: {reason}."},
	},
	{
		Key:  "minutes.next-meeting",
		Text: lang.Text{"Lần họp tiếp theo: {thời gian}.", "The next meeting will be held on {moment}."},
	},
	{Key: "minutes.ended", Text: lang.Text{"Hội nghị kết thúc vào {thời gian}./.", "The meeting closed at {moment}."}},

	{Key: "votes.motion", Text: lang.Text{"Lúc {giờ}, Hội nghị {cách biểu quyết}: “{nội dung}”.", "MOTION: {text}"}},
	{Key: "votes.asked", Text: lang.Text{"Lúc {giờ}, chủ trì hỏi ý kiến Hội nghị: “{nội dung}”.", "MOTION: {text}"}},
	{
		Key:  "votes.question",
		Text: lang.Text{"Hội nghị có nhất trí {kết quả}: {tên}?", "Does the meeting agree on {names}?"},
	},
	{Key: "votes.unanimous", Text: lang.Text{"Hội nghị nhất trí.", "Carried nem. con."}},
	{Key: "votes.not-unanimous", Text: lang.Text{"Hội nghị không nhất trí.", "Not agreed."}},
	{Key: "votes.passed", Text: lang.Text{"Hội nghị thông qua.", "Carried."}},
	{Key: "votes.failed", Text: lang.Text{"Hội nghị không thông qua.", "Lost."}},
	{Key: "votes.opened", Text: lang.Text{"Bắt đầu lúc {giờ}.", "Opened at {time}."}},
	{Key: "votes.rule", Text: lang.Text{"Thể lệ: {thể lệ}.", "Rule: {rule}."}},
	{Key: "votes.rule-as-before", Text: lang.Text{"Thể lệ như lần {lần}.", "Rule as in round {round}."}},
	{Key: "votes.counting", Text: lang.Text{"Tổ kiểm phiếu đang kiểm phiếu.", "The tellers are counting."}},
	{Key: "votes.voting", Text: lang.Text{"Hội nghị đang biểu quyết.", "The meeting is voting."}},
	{
		Key:  "votes.unbalanced",
		Text: lang.Text{"Số liệu chưa khớp: {sai lệch}. Chủ tọa cho công bố kết quả, lý do: {lý do}.", "The figures did not agree: {difference}. The Chair directed that the result be declared. Reason: {reason}."},
	},
	{Key: "votes.purpose", Text: lang.Text{"đề nghị tặng {danh hiệu}", "{title}"}},
	{Key: "votes.purpose-office", Text: lang.Text{"bầu {chức vụ}", "election of {office}"}},
	{Key: "votes.result", Text: lang.Text{"đề nghị tặng {danh hiệu} cho {số} {loại}", "chosen"}},
	{Key: "votes.result-office", Text: lang.Text{"bầu {số} {loại} giữ nhiệm vụ {chức vụ}", "elected"}},
	{Key: "votes.nobody", Text: lang.Text{"chưa chọn được {loại} nào để {mục đích}.", "no candidate was chosen."}},
	{Key: "votes.nobody-office", Text: lang.Text{"chưa bầu được {chức vụ}.", "no candidate was elected."}},
	{Key: "votes.concluded", Text: lang.Text{"Hội nghị {kết quả}: {tên}.", "{names} {result}."}},
	{
		Key:  "votes.concluded-order",
		Text: lang.Text{"Hội nghị {kết quả}, theo số phiếu từ cao xuống thấp: {tên}.", "The following {result}: {names}."},
	},
	{
		Key:  "votes.concluded-order-open",
		Text: lang.Text{"Hội nghị {kết quả}, theo số tán thành từ cao xuống thấp: {tên}.", "The following {result}: {names}."},
	},
	{
		Key:  "votes.concluded-unanimous",
		Text: lang.Text{"Hội nghị nhất trí {kết quả}: {tên}.", "{names} {result} unopposed."},
	},
	{
		Key:  "votes.electorate",
		Text: lang.Text{"Tổng số đơn vị thành viên: {thành viên}; có mặt khi {cách biểu quyết}: {có mặt}.", "Present: {present} of {membership} member(s)."},
	},
	{
		Key:  "votes.electorate-written",
		Text: lang.Text{"Tổng số đơn vị thành viên: {thành viên}; có mặt khi {cách biểu quyết}: {có mặt}; vắng mặt, gửi {hình thức} bằng văn bản: {số gửi}; tham gia {cách biểu quyết}: {tham gia}.", "Present: {present} of {membership} member(s); voting in writing: {sent}."},
	},
	{
		Key:  "votes.papers",
		Text: lang.Text{"Số phiếu phát ra: {phát ra}; thu về: {thu về}; hợp lệ: {hợp lệ}; không hợp lệ: {không hợp lệ}.", "Papers issued {issued}, returned {returned}, valid {valid}, invalid {invalid}."},
	},
	{
		Key:  "votes.papers-returned",
		Text: lang.Text{"Số phiếu thu về: {thu về}; hợp lệ: {hợp lệ}; không hợp lệ: {không hợp lệ}.", "Papers returned {returned}, valid {valid}, invalid {invalid}."},
	},
	{
		Key:  "votes.papers-blank",
		Text: lang.Text{"{số} (trong đó không đánh dấu: {số trắng})", "{number} ({blank} blank)"},
	},
	{Key: "votes.papers-why", Text: lang.Text{"{số} ({lý do})", "{number} ({reason})"}},
	{
		Key:  "votes.mended",
		Text: lang.Text{"Khi nhập phiếu, Tổ kiểm phiếu đã sửa {số} phiếu nhập sai: {phiếu}.", "The tellers corrected the entry of {number} paper(s): {papers}."},
	},
	{
		Key:  "votes.second",
		Text: lang.Text{"Phiếu được kiểm lần thứ hai, độc lập với lần thứ nhất; người kiểm: {người kiểm}.", "The papers were counted a second time, independently of the first, by {counter}."},
	},
	{Key: "votes.second-open", Text: lang.Text{"Lần kiểm thứ hai chưa xong.", "The second count was not finished."}},
	{
		Key:  "votes.second-alike",
		Text: lang.Text{"Hai lần kiểm khớp nhau ở tất cả {số} phiếu.", "The two counts of {number} paper(s) agreed."},
	},
	{
		Key:  "votes.second-left",
		Text: lang.Text{"Hai lần kiểm khác nhau ở {số} phiếu, còn {số còn lại} phiếu chưa thống nhất.", "The counts differed on {number} paper(s), of which {remaining} remained unsettled."},
	},
	{
		Key:  "votes.second-agreed",
		Text: lang.Text{"Hai lần kiểm khác nhau ở {số} phiếu, đã thống nhất trước khi công bố:", "The counts differed on {number} paper(s), all settled before the result was declared:"},
	},
	{
		Key:  "votes.again-tied",
		Text: lang.Text{"{cách biểu quyết} lại cho {số chỗ}, giữa {số} {loại} {bằng phiếu} ở lần {lần}: {tên}.", "{vote} for {places} between the {number} {kind} tied in round {round}: {names}."},
	},
	{
		Key:  "votes.again-short",
		Text: lang.Text{"{cách biểu quyết} tiếp cho {số chỗ}, giữa {số} {loại} chưa được chọn ở lần {lần}: {tên}.", "{vote} for {places} between the {number} {kind} unsuccessful in round {round}: {names}."},
	},
	{Key: "votes.again-why", Text: lang.Text{"Lý do: {lý do}.", "Reason: {reason}."}},
	{
		Key:  "votes.replaces",
		Text: lang.Text{"Lần này thay lần {lần} đã bị hủy.", "This round replaces round {round}, which was declared void."},
	},
	{Key: "votes.total", Text: lang.Text{"Kết quả chung: Hội nghị {kết quả}: {tên}.", "In all, {names} {result}."}},
	{
		Key:  "votes.tied",
		Text: lang.Text{"Có {số} {loại} {bằng phiếu} (cùng được {số phiếu}) cho {số chỗ}: {tên}.", "{names} tied with {votes} each for {places}."},
	},
	{Key: "votes.seats-left", Text: lang.Text{"Còn {số chỗ}.", "This left {places} unfilled."}},
	{
		Key:  "votes.seats-short",
		Text: lang.Text{"Còn {số chỗ} chưa có {loại} nào đạt.", "This left {places} unfilled, as too few candidates had enough votes."},
	},
	{
		Key:  "votes.settling",
		Text: lang.Text{"Giải quyết số còn lại (lúc {giờ})", "Decision on unfilled seats ({time})"},
	},
	{
		Key:  "votes.settling-tie",
		Text: lang.Text{"Giải quyết trường hợp {bằng phiếu} (lúc {giờ})", "Decision on the tie ({time})"},
	},
	{
		Key:  "votes.settled-score",
		Text: lang.Text{"{kết quả}, lấy điểm cao hơn giữa những {loại} {bằng phiếu}: {tên}. Lý do: {lý do}.", "{names} {result} on the higher score. Reason: {reason}."},
	},
	{
		Key:  "votes.settled-lot",
		Text: lang.Text{"{kết quả}, bốc thăm giữa những {loại} {bằng phiếu}, có sự chứng kiến của {người chứng kiến}: {tên}. Lý do: {lý do}.", "{names} {result} by lot, drawn in the presence of {witnesses}. Reason: {reason}."},
	},
	{
		Key:  "votes.settled-chair",
		Text: lang.Text{"{kết quả}, theo kết luận của chủ tọa giữa những {loại} {bằng phiếu}: {tên}. Lý do: {lý do}.", "{names} {result} on the casting vote of the Chair. Reason: {reason}."},
	},
	{
		Key:  "votes.settled-heads",
		Text: lang.Text{"{kết quả}, do {trưởng} và {phó} quyết định giữa những {loại} {bằng phiếu}: {tên}. Lý do: {lý do}.", "{names} {result} by decision of the {head} and {deputy}. Reason: {reason}."},
	},
	{
		Key:  "votes.settled-vote",
		Text: lang.Text{"{kết quả}, theo phiếu của chủ tọa giữa những {loại} {bằng phiếu}: {tên}. Lý do: {lý do}.", "{names} {result} by the vote of the Chair. Reason: {reason}."},
	},
	{
		Key:  "votes.settled-council",
		Text: lang.Text{"Chuyển Hội đồng Thi đua - Khen thưởng xem xét {số chỗ} {mục đích}, giữa những {loại} {bằng phiếu}: {tên}. Lý do: {lý do}.", "The choice for {places} between {names} was referred to the parent organisation. Reason: {reason}."},
	},
	{
		Key:  "votes.settled-open",
		Text: lang.Text{"Để trống {số chỗ} {mục đích}. Lý do: {lý do}.", "{places} remained vacant. Reason: {reason}."},
	},
}
