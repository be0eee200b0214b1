package meeting

import (
	"errors"
	"fmt"
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// Why something may not be done now. Check, Decide and Apply return them inside a Refusal, to be told apart with errors.Is.
var (
	// Of the meeting as a whole.
	ErrNotCreated = fault("nothing has been set up yet",
		lang.Text{"Hội nghị chưa được lập.", "The meeting has not been set up."})
	ErrCreated = fault("already set up", lang.Text{"Hội nghị đã được lập.", "The meeting has been set up."})
	ErrNotHeld = fault("not held yet, so that no other can follow from it", lang.Text{
		"Hội nghị ấy chưa họp: chỉ lập cuộc họp kế tiếp từ một hội nghị đã họp.",
		"That meeting has not been held: the next one is begun from one that has.",
	})
	ErrNotAdjourned = fault("not adjourned; until then this is changed without an amendment", lang.Text{
		"Hội nghị chưa bế mạc: sửa trực tiếp, chưa cần đính chính.",
		"The meeting is not closed yet: change it without a correction.",
	})
	ErrTimeOrder = fault("the time is before something it must follow", lang.Text{
		"Giờ này sớm hơn một việc phải có trước hoặc muộn hơn việc đến sau.",
		"That time does not fit with what came before or after.",
	})
	ErrFuture        = fault("the time has not come yet", lang.Text{"Giờ này chưa đến.", "That time has not come yet."})
	ErrNothingToUndo = fault("nothing to undo", lang.Text{"Chưa có việc nào.", "Nothing has been done yet."})
	ErrNothingHere   = fault("nothing has been entered at this machine",
		lang.Text{"Máy này chưa ghi việc nào.", "Nothing has been recorded on this computer yet."})
	ErrFollowed = fault("what was recorded after it needs it",
		lang.Text{"Có việc ghi sau đó dựa vào việc này.", "What was recorded after it needs it."})
	ErrNothingToRedo = fault("nothing to redo", lang.Text{"Chưa hoàn tác việc nào.", "Nothing has been undone."})
	ErrUnknownKind   = fault("unknown kind of event",
		lang.Text{"Bản ghi này do phiên bản mới hơn tạo ra (%v).", "This record was made by a newer version (%v)."})
	ErrBody = fault("the body of an event is not in its form",
		lang.Text{"Bản ghi không đúng dạng.", "The record is not in its form."})

	// Of what is given.
	ErrUnknown = fault("no such thing", lang.Text{"Không tìm thấy.", "It does not exist."})
	ErrTaken   = fault("identity already in use", lang.Text{"Mã này đã dùng.", "That identity is in use."})
	ErrEmpty   = fault("must not be empty", lang.Text{"Chưa nhập nội dung.", "Something must be entered."})
	ErrText    = fault("text with control characters, not in NFC, or too long",
		lang.Text{
			"Nội dung quá dài hoặc có ký tự không in được.",
			"The text is too long or has characters that cannot be printed.",
		})
	ErrSameName = fault("the name is already there",
		lang.Text{"Đã có trong danh sách: %v.", "Already in the list: %v."})
	ErrRange    = fault("number out of range", lang.Text{"Giá trị không hợp lệ: %v.", "Out of range: %v."})
	ErrReason   = fault("a reason is needed", lang.Text{"Cần ghi lý do.", "A reason is needed."})
	ErrNoChange = fault("nothing would change", lang.Text{"Không có gì thay đổi.", "Nothing would change."})
	ErrSeat     = fault("not for this seat to enter", lang.Text{"Việc này của thư ký.", "That is for the secretary."})

	// Of the agenda and the speakers.
	ErrItemRunning = fault("the item is running", lang.Text{"Mục này đang diễn ra.", "The item is running."})
	ErrItemIdle    = fault("the item is not running",
		lang.Text{"Mục này không đang diễn ra.", "The item is not running."})
	ErrItemDone = fault("the item is over", lang.Text{"Mục này đã xong.", "The item is over."})
	ErrSpeaking = fault("somebody is speaking",
		lang.Text{"%v đang phát biểu: kết thúc phát biểu trước.", "%v has the floor: end that speech first."})
	ErrNotSpeaking = fault("this speaker is not speaking", lang.Text{"%v không đang phát biểu.", "%v is not speaking."})
	ErrSpeechDone  = fault("this speech is over",
		lang.Text{"%v đã phát biểu xong hoặc đã thôi.", "%v has finished or withdrawn."})
	ErrRoundsOpen = fault("a round of voting is still open",
		lang.Text{
			"Còn cuộc bỏ phiếu đang mở: công bố hoặc hủy trước.", "A vote is still open: declare or void it first.",
		})
	ErrUnitsFixed = fault("the units are fixed once the meeting has begun",
		lang.Text{
			"Đã khai mạc: trong lúc họp, ghi từng trường hợp bổ sung (+) hoặc thôi (Del) ở màn Điểm danh.",
			"The meeting has begun: while it lasts, record each who joins (+) or resigns (Del) under Attendance.",
		})
	ErrUnitAway    = fault("the unit is not present", lang.Text{"%v không có mặt.", "%v is not present."})
	ErrStillNeeded = fault("something else depends on it",
		lang.Text{"Còn nội dung khác dựa vào đây: %v.", "Something else depends on it: %v."})
	ErrResigned = fault("no longer a member", lang.Text{"%v đã thôi làm thành viên.", "%v has resigned."})
	ErrUnmarked = fault("not marked yet", lang.Text{"Điểm danh %v trước đã.", "First mark whether %v is here."})
	ErrNamesake = fault("nothing tells two of one name apart",
		lang.Text{
			"Đã có %v: nếu là người khác, ghi chức vụ, tổ hoặc điện thoại riêng.",
			"There is a %v already: tell them apart by office, ward or telephone.",
		})
	ErrInterested = fault("has an interest", lang.Text{
		"%v có lợi ích liên quan, không biểu quyết.", "%v has declared an interest, and has no vote.",
	})
	ErrHasVoted = fault("the member's vote has been counted",
		lang.Text{
			"Đã đếm cả %v: hoàn tác phần đã đếm, hoặc hủy cuộc biểu quyết trước.",
			"%v has been counted in the open vote: first undo the count, or call the vote off.",
		})
	ErrStatusTwice = fault("already marked so",
		lang.Text{"%v: đã ghi tình trạng này rồi.", "%v: that is recorded already."})

	// Of scores.
	ErrPoints = fault("not a number of points",
		lang.Text{"“%v” không phải là số điểm như 97,5.", "“%v” is not a number of points such as 97.5."})
	ErrScore = fault("a score above its criterion's maximum, or below 0",
		lang.Text{"Điểm của %v ở tiêu chí “%v” phải từ 0 đến %v.", "The score of %v under “%v” must be from 0 to %v."})
	ErrScored = fault("there are scores under this criterion",
		lang.Text{"Đã có điểm theo tiêu chí này: xóa điểm trước.", "There are scores under it: take them away first."})

	// Of nominations and votes.
	ErrListFrozen = fault("frozen since voting opened",
		lang.Text{
			"Danh sách và thể lệ đã khóa vì đã mở bỏ phiếu.", "The list and the rule are frozen: voting has opened.",
		})
	ErrDrawn = fault("the candidates are another title's winners",
		lang.Text{"Ứng viên lấy từ kết quả của danh hiệu khác.", "The candidates are those elected by another ballot."})
	ErrSourcePending = fault("the title whose winners are candidates has no result yet",
		lang.Text{"Chờ kết quả %v.", "Waiting for the result of %v."})
	ErrNoCandidates = fault("there is no candidate", lang.Text{"Chưa có ứng viên.", "There is no candidate."})
	ErrNoSeats      = fault("no seat is left", lang.Text{"Đã đủ chỉ tiêu.", "No seat is left."})
	ErrNoQuorum     = fault("no quorum",
		lang.Text{"Chưa đủ số đơn vị để họp: cần %v trên %v, có %v.", "No quorum: %v of %v needed, %v present."})
	ErrRoundOpen = fault("a round of this title is open",
		lang.Text{"Đang có cuộc bỏ phiếu mở cho danh hiệu này.", "A ballot on this is open already."})
	ErrRoundClosed = fault("the round is not open",
		lang.Text{"Cuộc bỏ phiếu này không còn mở.", "The ballot is not open."})
	ErrWrongMethod = fault("not in this method of voting",
		lang.Text{"Không dùng cho hình thức bỏ phiếu này.", "Not for this method of voting."})
	ErrNoCount = fault("nothing has been counted",
		lang.Text{"Chưa có phiếu hay số liệu nào.", "Nothing has been counted."})
	ErrIssuedFirst = fault("say first how many papers were issued",
		lang.Text{"Nhập số phiếu phát ra trước.", "Say first how many ballot papers were issued."})
	ErrSettled = fault("the open seats have been settled",
		lang.Text{"Chỉ tiêu còn lại đã được xử lý.", "The open seats have been settled."})
	ErrTieFirst = fault("a tie is still to be settled",
		lang.Text{"Xử lý trường hợp bằng phiếu trước.", "Settle the tie first."})
	ErrNobodyNext = fault("nobody is next in votes", lang.Text{
		"Không có người liền kề: những người còn lại bằng phiếu nhau hoặc không đủ phiếu.",
		"Nobody is next in votes: those left are level, or have too few.",
	})
	ErrWay = fault("the rule does not know this way of settling",
		lang.Text{"Thể lệ không có cách xử lý này.", "The rule does not know this way."})
	ErrNoTie     = fault("there is no tie", lang.Text{"Không có trường hợp bằng phiếu.", "There is no tie."})
	ErrOneBallot = fault("only one ballot has been held",
		lang.Text{"Mới bỏ phiếu một lần: bỏ phiếu lại trước đã.", "Only one ballot has been held: hold another first."})
	ErrSeats = fault("not as many chosen as there are seats",
		lang.Text{"Cần chọn %v, đã chọn %v.", "%v must be chosen, not %v."})
	ErrChosenTwice = fault("chosen for two seats", lang.Text{"%v được chọn hai lần.", "%v is chosen twice."})
	ErrScoreOrder  = fault("the scores do not decide so",
		lang.Text{
			"Điểm không quyết định như vậy: chọn %v, còn lại %v.",
			"The scores do not decide so: %v chosen, %v left out.",
		})
	ErrWitness = fault("a lot needs witnesses",
		lang.Text{"Bốc thăm cần ghi người chứng kiến.", "A lot needs witnesses."})
	ErrRecused = fault("a unit does not vote on itself",
		lang.Text{"%v không biểu quyết về chính đơn vị mình.", "%v does not vote on itself."})
	ErrConsensusMany = fault("more candidates than seats cannot be agreed on as a whole", lang.Text{
		"Có %v ứng viên cho %v chỉ tiêu: không thể hỏi nhất trí chung, hãy chọn hình thức khác.",
		"%v candidate(s) for %v seat(s) cannot be agreed on as a whole: choose another method.",
	})
	ErrRecount = fault("a second count has begun",
		lang.Text{"Đang hoặc đã kiểm phiếu lần hai.", "A second count has begun."})
	ErrNoRecount = fault("no second count is under way",
		lang.Text{"Không có lần kiểm thứ hai đang diễn ra.", "No second count is under way."})
	ErrDiffer = fault("the two counts differ", lang.Text{
		"Hai lần kiểm còn lệch %v phiếu: thống nhất từng phiếu trước.",
		"The two counts differ in %v ballot paper(s): settle each first.",
	})
	ErrUnbalanced = fault("the papers do not balance",
		lang.Text{
			"Số phiếu không khớp: cần kết luận của chủ trì.",
			"The ballot papers do not balance: the chair must decide.",
		})
	ErrExtraPapers = fault("more papers came back than were issued", lang.Text{
		"Thu về %v phiếu, nhiều hơn %v phiếu phát ra: đếm lại phiếu giấy, rồi sửa số phát ra hoặc phiếu nhập thừa.",
		"%v ballot papers came back, more than the %v issued: count them again, then correct the number issued or the paper entered twice.",
	})
	ErrHasPaper  = fault("the unit has a ballot paper", lang.Text{"%v đã có phiếu.", "%v has a ballot paper."})
	ErrAmendment = fault("an amendment is to be decided first",
		lang.Text{"Biểu quyết đề nghị sửa đổi trước: %v.", "The amendment is voted on first: %v."})
	ErrVotedOn = fault("the motion has been voted on, and is neither amended nor withdrawn any longer",
		lang.Text{
			"Đã biểu quyết, không sửa đổi, rút, hoãn nữa: %v.",
			"Voted on, so no longer amended, withdrawn or put off: %v.",
		})
	ErrUndivided = fault("the motion has no parts",
		lang.Text{"Nội dung này không có các khoản để tách.", "This motion has no parts to be taken apart."})
	ErrUncounted = fault("those who were not counted could change the result",
		lang.Text{
			"Có bao nhiêu không đồng ý? Kết quả còn tùy số ấy.", "How many were against? The result depends on it.",
		})
	ErrStruck = fault("the decision no longer holds",
		lang.Text{"Quyết định này không còn hiệu lực.", "The resolution no longer holds."})
	ErrSeconder = fault("who moves a motion cannot second it",
		lang.Text{
			"%v là người đề xuất: người tán thành phải là người khác.", "%v moved it: somebody else must second it.",
		})
	ErrOfDecision = fault("a task says what its decision says",
		lang.Text{
			"Việc này theo lời văn của quyết định: sửa ở mục Quyết định.",
			"This says what its resolution says: edit it there.",
		})
	ErrBallot = fault("not who stands, or not the rule, as the title has them now",
		lang.Text{
			"Danh sách hoặc thể lệ không phải của danh hiệu này.", "Who stands, or the rule, is not that of the title.",
		})
	ErrOwnPaper = fault("the title cannot share a ballot paper",
		lang.Text{"Nội dung này phải bỏ phiếu riêng.", "This one needs a ballot paper of its own."})
	ErrNobodyStruck = fault("a paper on which names are struck out has no line for nobody",
		lang.Text{
			"Phiếu gạch tên không có dòng cuối phiếu: bỏ một trong hai.",
			"A paper on which names are struck out has no line below them.",
		})
	ErrPartDeclared = fault("a result of the sheet has been declared",
		lang.Text{
			"Không sửa được phần phiếu của nội dung đã công bố kết quả.", "A declared result rests on these papers.",
		})
	ErrSheetOnce = fault("a sheet is not counted a second time",
		lang.Text{
			"Phiếu chung không nhập lần hai được; hãy soát lại từng phiếu đã nhập.",
			"Papers with several votes cannot be entered a second time: look through those entered.",
		})
	ErrVerdict = fault("the verdict is not what the papers give",
		lang.Text{"Kết quả không khớp với số phiếu.", "The result is not what the ballot papers give."})

	// Of what a key puts right: the screen, which knows the key, has the sentence.
	ErrNotRunning        = errors.New("meeting: not begun")
	ErrAdjourned         = errors.New("meeting: adjourned; only amendments are possible")
	ErrDeclaredFinal     = errors.New("meeting: a declared result is corrected or voided, not undone")
	ErrPlanFixed         = errors.New("meeting: the plan is fixed once the meeting has begun")
	ErrNominationsClosed = errors.New("meeting: nominations are closed")
	ErrNominationsOpen   = errors.New("meeting: nominations are still open")
	ErrNoTellers         = errors.New("meeting: no tellers have been elected")
	ErrNoDuty            = errors.New("meeting: the decision is nothing to be done by a member")
)

// worded is an error with what is said of it to a person.
type worded struct {
	log  string
	text lang.Text
}

func (w *worded) Error() string { return "meeting: " + w.log }

// fault makes an error of its words for a log, and its sentence.
func fault(log string, sentence lang.Text) error { return &worded{log, sentence} }

// Wording finds the sentence of an error of this package. Each %v in it stands for one of the Refusal's details, in their order.
func Wording(err error) (sentence lang.Text, ok bool) {
	if w, ok := errors.AsType[*worded](err); ok {
		return w.text, true
	}
	return lang.Text{}, false
}

// Refusal is the answer to what may not be done: the reason, and the details a sentence about it needs, such as a
// name or the two numbers that do not fit. See Wording.
type Refusal struct {
	Why     error // one of this package's sentinels, or an error of meeting/tally
	Details []any
}

// Error gives the reason and its details, for logs.
func (r *Refusal) Error() string {
	if len(r.Details) == 0 {
		return r.Why.Error()
	}
	return r.Why.Error() + ": " + fmt.Sprint(r.Details...)
}

// Unwrap gives the sentinel.
func (r *Refusal) Unwrap() error { return r.Why }

func refuse(why error, details ...any) error { return &Refusal{Why: why, Details: details} }

// errNewer is ErrUnknown of what this version does not know yet: a word, such as a status, or a calculator.
var errNewer = fmt.Errorf("%w in this version", ErrUnknown)

// oneOf refuses a word that is not among those that a field may have.
func oneOf[Word ~string](w Word, known ...Word) error {
	return refuseIf(!slices.Contains(known, w), errNewer, w)
}

// newer says of an event that cannot be read why: its hash holds, so nobody has changed it, and a field, a word or a rule of voting
// that this program does not know is a newer one's.
func newer(e Event, err error) error {
	if errors.Is(err, ErrBody) || errors.Is(err, errNewer) || errors.Is(err, tally.ErrRule) {
		return refuse(ErrUnknownKind, e.Kind)
	}
	return err
}

// because makes a Refusal of an error of meeting/tally; nil stays nil.
func because(err error) error {
	if err == nil {
		return nil
	}
	return &Refusal{Why: err}
}

// first returns the first error there is: the order in which a check's conditions are told.
func first(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

// whyNot is the error alone of what finds something, for where it does not matter what is found.
func whyNot[T any](_ T, err error) error { return err }

// refuseIf is for one-line conditions inside first.
func refuseIf(cond bool, why error, details ...any) error {
	if cond {
		return refuse(why, details...)
	}
	return nil
}

// ApartError is of two records of one meeting that went on apart, each on a computer of its own.
type ApartError struct {
	Shared      int // events that both begin with
	Here, There int // those that follow in each
}

func (e *ApartError) Error() string {
	return fmt.Sprintf("meeting: after event %d the records differ: %d more here, %d there", e.Shared, e.Here, e.There)
}

// reasoned refuses what is done without saying why.
func reasoned(reason string) error { return refuseIf(name.Normalize(reason) == "", ErrReason) }

// notBlank refuses a text that says nothing.
func notBlank(texts ...string) error {
	for _, s := range texts {
		if name.Normalize(s) == "" {
			return refuse(ErrEmpty)
		}
	}
	return nil
}
