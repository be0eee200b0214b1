package meeting

import (
	"errors"
	"fmt"
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// These errors give the reason why an event is not allowed. Check, Decide and
// Apply wrap them in a [Refusal]; test for them with errors.Is.
var (
	// Errors about the meeting as a whole.
	ErrNotCreated = newUserError("nothing has been set up yet",
		lang.Text{"Hội nghị chưa được lập.", "The meeting has not been set up."})
	ErrCreated = newUserError("already set up", lang.Text{
		"Hội nghị đã được lập.", "The meeting has already been set up.",
	})
	ErrNotHeld = newUserError("not held yet, so that no other can follow from it", lang.Text{
		"Hội nghị ấy chưa họp. Hãy chọn một hội nghị đã họp.",
		"That meeting has not been held yet. Choose one that has.",
	})
	ErrMeetingNotClosed = newUserError("not adjourned; until then this is changed without an amendment", lang.Text{
		"Hội nghị chưa bế mạc: sửa trực tiếp, chưa cần đính chính.",
		"The meeting is not closed yet, so you can edit this directly.",
	})
	ErrTimeOrder = newUserError("the time is before something it must follow", lang.Text{
		"Giờ này không khớp với một việc đã ghi trước hoặc sau. Hãy sửa giờ việc ấy, hoặc sửa câu trong biên bản.",
		"That time conflicts with an earlier or later event. Correct its time first, or edit the minutes.",
	})
	ErrFuture = newUserError("the time has not come yet",
		lang.Text{"Giờ này chưa đến.", "That time is in the future."})
	ErrNothingToUndo = newUserError("nothing to undo", lang.Text{
		"Chưa có việc nào để hoàn tác.", "There is nothing to undo.",
	})
	ErrNothingHere = newUserError("nothing has been entered at this machine",
		lang.Text{"Máy này chưa ghi việc nào.", "Nothing has been recorded on this computer yet."})
	ErrFollowed = newUserError("what was recorded after it needs it",
		lang.Text{"Có việc ghi sau đó dựa vào việc này.", "A later event depends on it."})
	ErrNothingToRedo = newUserError("nothing to redo", lang.Text{
		"Chưa hoàn tác việc nào.", "There is nothing to redo.",
	})
	ErrUnknownKind = newUserError("unknown kind of event",
		lang.Text{"Bản ghi này do phiên bản mới hơn tạo ra (%v).", "This record was made by a newer version (%v)."})
	ErrBody = newUserError("the body of an event is not in its form",
		lang.Text{"Bản ghi không đúng dạng.", "The event has an invalid format."})

	// Errors about invalid input.
	ErrUnknown = newUserError("no such thing", lang.Text{"Không tìm thấy.", "Not found."})
	ErrTaken   = newUserError("identity already in use", lang.Text{"Mã này đã dùng.", "That ID is already in use."})
	ErrEmpty   = newUserError("must not be empty", lang.Text{"Chưa nhập nội dung.", "This cannot be empty."})
	ErrText    = newUserError("text with control characters, not in NFC, or too long",
		lang.Text{
			"Nội dung quá dài hoặc có ký tự không in được.",
			"The text is too long or has characters that cannot be printed.",
		})
	ErrSameName = newUserError("the name is already there",
		lang.Text{"Đã có trong danh sách: %v.", "Already in the list: %v."})
	ErrRange    = newUserError("number out of range", lang.Text{"Giá trị không hợp lệ: %v.", "Out of range: %v."})
	ErrReason   = newUserError("a reason is needed", lang.Text{"Cần ghi lý do.", "Enter a reason."})
	ErrNoChange = newUserError("nothing would change", lang.Text{
		"Không có gì thay đổi.", "There is nothing to change.",
	})
	ErrSeat = newUserError("not for this seat to enter",
		lang.Text{"Chỉ thư ký mới làm được việc này.", "Only the secretary can do that."})

	// Errors about the agenda, speakers and members.
	ErrItemRunning = newUserError("the item is running", lang.Text{
		"Mục này đang diễn ra.", "This item is in progress.",
	})
	ErrItemIdle = newUserError("the item is not running",
		lang.Text{"Mục này chưa bắt đầu hoặc đã xong.", "This item is not in progress."})
	ErrItemLevel = newUserError("the item cannot be on that level", lang.Text{
		"Chương trình có tối đa ba cấp, và mục con phải nằm ngay dưới một mục cấp trên.",
		"An agenda has up to three levels, and a sub-item needs an item above it.",
	})
	ErrSubItemBegun = newUserError("a sub-item has begun", lang.Text{
		"Đã bắt đầu một mục con: bỏ qua từng mục con còn lại.", "A sub-item has begun. Skip the others one by one.",
	})
	ErrItemLabel = newUserError("the label is too long", lang.Text{
		"Ký hiệu của mục quá dài: dùng tối đa %v ký tự.", "The label is too long. Use up to %v characters.",
	})
	ErrAgendaChanged = newUserError("the outline does not list every item", lang.Text{
		"Chương trình vừa thay đổi: xem lại rồi làm lại.", "The agenda has just changed. Check it and try again.",
	})
	ErrItemDone = newUserError("the item is over", lang.Text{"Mục này đã xong.", "This item has finished."})
	ErrSpeaking = newUserError("somebody is speaking",
		lang.Text{"%v đang phát biểu: kết thúc phát biểu trước.", "%v is speaking. End that speech first."})
	ErrNotSpeaking = newUserError("this speaker is not speaking",
		lang.Text{"%v hiện không phát biểu.", "%v is not speaking."})
	ErrSpeechDone = newUserError("this speech is over",
		lang.Text{"%v đã phát biểu xong hoặc đã thôi.", "%v has finished or withdrawn."})
	ErrRoundsOpen = newUserError("a round of voting is still open",
		lang.Text{
			"Còn cuộc bỏ phiếu đang mở: công bố hoặc hủy trước.", "A vote is still open. Declare or abandon it first.",
		})
	ErrUnitsFixed = newUserError("the units are fixed once the meeting has begun",
		lang.Text{
			"Đã khai mạc. Ở màn hình Điểm danh, hãy nhấn + để bổ sung hoặc Del để ghi thôi làm thành viên.",
			"The meeting has opened. On the People screen, press + if a member joins or Del if one resigns.",
		})
	ErrUnitAway    = newUserError("the unit is not present", lang.Text{"%v không có mặt.", "%v is not present."})
	ErrStillNeeded = newUserError("something else depends on it",
		lang.Text{"Còn nội dung khác dựa vào đây: %v.", "Something else depends on it: %v."})
	ErrResigned = newUserError("no longer a member", lang.Text{"%v đã thôi làm thành viên.", "%v has resigned."})
	ErrUnmarked = newUserError("not marked yet", lang.Text{
		"Hãy điểm danh %v trước.", "Mark %v as present or absent first.",
	})
	ErrNamesake = newUserError("nothing tells two of one name apart",
		lang.Text{
			"Đã có %v: nếu là người khác, ghi chức vụ, tổ hoặc điện thoại riêng.",
			"%v is already listed. For a different person, add a position, ward or phone number.",
		})
	ErrInterested = newUserError("has an interest", lang.Text{
		"%v có lợi ích liên quan, không biểu quyết.", "%v has declared an interest and cannot vote.",
	})
	ErrHasVoted = newUserError("the member's vote has been counted",
		lang.Text{
			"%v có tên trong cuộc biểu quyết đã bắt đầu. Hãy hoàn tác phần đã nhập, hoặc hủy cuộc biểu quyết trước.",
			"%v is one of the voters, and voting has begun. Undo its entries or abandon the vote first.",
		})
	ErrStatusTwice = newUserError("already marked so",
		lang.Text{"%v: đã ghi tình trạng này rồi.", "That is already recorded for %v."})

	// Errors about scores.
	ErrPoints = newUserError("not a number of points",
		lang.Text{"“%v” không phải là số điểm như 97,5.", "“%v” is not a score. Enter a number such as 97.5."})
	ErrScore = newUserError("a score above its criterion's maximum, or below 0",
		lang.Text{"Điểm của %v ở tiêu chí “%v” phải từ 0 đến %v.", "The score of %v under “%v” must be from 0 to %v."})
	ErrScored = newUserError("there are scores under this criterion",
		lang.Text{"Đã có điểm theo tiêu chí này: xóa điểm trước.", "This criterion has scores. Delete them first."})

	// Errors about nominations and votes.
	ErrListFrozen = newUserError("frozen since voting opened",
		lang.Text{
			"Danh sách và thể lệ đã khóa vì đã mở bỏ phiếu.",
			"Voting has opened, so the candidates and the rule are locked.",
		})
	ErrGradedSource = newUserError("a graded vote has no winners to draw candidates from", lang.Text{
		"“%v” lấy ứng viên từ kết quả “%v”, nhưng phiếu xếp loại không chọn ra ai. Hãy đổi nguồn ứng viên trước.",
		"“%v” takes its candidates from “%v”, but a graded vote has no winners. Change their source first.",
	})
	ErrDrawn = newUserError("the candidates are another title's winners",
		lang.Text{
			"Ứng viên lấy từ kết quả của danh hiệu khác.", "The candidates come from the result of another vote.",
		})
	ErrSourcePending = newUserError("the title whose winners are candidates has no result yet",
		lang.Text{"Chờ kết quả %v.", "Waiting for the result of %v."})
	ErrNoCandidates = newUserError("there is no candidate", lang.Text{"Chưa có ứng viên.", "There are no candidates."})
	ErrNoSeats      = newUserError("no seat is left", lang.Text{"Đã đủ chỉ tiêu.", "All seats are filled."})
	ErrNoQuorum     = newUserError("no quorum",
		lang.Text{
			"Chưa đủ số đơn vị để họp: cần %v; tổng số %v, có %v.", "No quorum: %v needed; %v member(s), %v present.",
		})
	ErrRoundOpen = newUserError("a round of this title is open",
		lang.Text{"Đang có cuộc bỏ phiếu mở cho danh hiệu này.", "A vote on this is already open."})
	ErrRoundClosed = newUserError("the round is not open",
		lang.Text{"Cuộc bỏ phiếu này không còn mở.", "This vote is not open."})
	ErrWrongMethod = newUserError("not in this method of voting",
		lang.Text{"Không dùng cho hình thức bỏ phiếu này.", "That does not apply to this voting method."})
	ErrNoCount = newUserError("nothing has been counted",
		lang.Text{"Chưa có phiếu hay số liệu nào.", "Nothing has been counted."})
	ErrIssuedFirst = newUserError("say first how many papers were issued",
		lang.Text{"Nhập số phiếu phát ra trước.", "Enter the number of ballot papers issued first."})
	ErrSettled = newUserError("the open seats have been settled",
		lang.Text{"Chỉ tiêu còn lại đã được xử lý.", "The unfilled seats are already settled."})
	ErrNobodyNext = newUserError("nobody is next in votes", lang.Text{
		"Không có người liền kề: những người còn lại bằng phiếu nhau hoặc không đủ phiếu.",
		"There is no runner-up: the others are tied or have too few votes.",
	})
	ErrWay = newUserError("the rule does not know this way of settling",
		lang.Text{"Thể lệ không có cách xử lý này.", "The voting rule does not allow this."})
	ErrNoTie     = newUserError("there is no tie", lang.Text{"Không có trường hợp bằng phiếu.", "There is no tie."})
	ErrOneBallot = newUserError("only one ballot has been held",
		lang.Text{"Mới bỏ phiếu một lần. Hãy bỏ phiếu lại trước.", "Only one round has been held. Hold another first."})
	ErrSeats = newUserError("not as many chosen as there are seats",
		lang.Text{"Cần chọn %v, đã chọn %v.", "Choose %v. You have chosen %v."})
	ErrChosenTwice = newUserError("chosen for two seats", lang.Text{"%v được chọn hai lần.", "%v is chosen twice."})
	ErrScoreOrder  = newUserError("the scores do not decide so",
		lang.Text{
			"Điểm số không cho phép chọn %v thay vì %v.",
			"The scores do not support choosing %v over %v.",
		})
	ErrLotFirst = newUserError("the count waits for a lot", lang.Text{
		"Kiểm phiếu đang dừng vì bằng phiếu. Hãy bốc thăm và ghi kết quả trước.",
		"The count has stopped at a tie. Draw the lot and record it first.",
	})
	ErrWitness = newUserError("a lot needs witnesses",
		lang.Text{"Bốc thăm cần ghi người chứng kiến.", "Enter the witnesses to the drawing of lots."})
	ErrRecused = newUserError("a unit does not vote on itself",
		lang.Text{"%v không biểu quyết về chính đơn vị mình.", "%v cannot vote on itself."})
	ErrTooManyWinners = newUserError("more winners than seats", lang.Text{
		"Đã chọn %v tên nhưng chỉ có %v chỉ tiêu. Hãy bỏ bớt.", "Too many winners: %v named, %v allowed. Untick some.",
	})
	ErrLostWithAssent = newUserError("a lost motion cannot have everyone's assent", lang.Text{
		"Nội dung không được thông qua thì phải có người phản đối. Hãy chọn “nhất trí” hoặc “không ghi”.",
		"A motion that was lost had somebody against it. Choose “unanimously” or “not stated”.",
	})
	ErrConsensusMany = newUserError("more candidates than seats cannot be agreed on as a whole", lang.Text{
		"Có %v ứng viên cho %v chỉ tiêu: không thể hỏi nhất trí chung, hãy chọn hình thức khác.",
		"General consent cannot decide between %v candidate(s) for %v seat(s). Choose another method.",
	})
	ErrRecount = newUserError("a second count has begun",
		lang.Text{"Đang hoặc đã kiểm phiếu lần hai.", "A second count has already started."})
	ErrNoRecount = newUserError("no second count is under way",
		lang.Text{"Không có lần kiểm thứ hai đang diễn ra.", "No second count is under way."})
	ErrDiffer = newUserError("the two counts differ", lang.Text{
		"Hai lần kiểm còn lệch %v phiếu: thống nhất từng phiếu trước.",
		"The two counts differ on %v ballot paper(s): resolve each first.",
	})
	ErrUnbalanced = newUserError("the papers do not balance",
		lang.Text{
			"Số liệu không khớp: cần kết luận của chủ trì.",
			"The figures do not add up. The chair must give a ruling.",
		})
	ErrExtraPapers = newUserError("more papers came back than were issued", lang.Text{
		"Thu về %v phiếu, nhiều hơn %v phiếu phát ra: đếm lại phiếu giấy, rồi sửa số phát ra hoặc phiếu nhập thừa.",
		"%v ballot papers were returned, but only %v issued. Count them again, then correct the number issued or the duplicate entry.",
	})
	ErrHasPaper = newUserError("the unit has a ballot paper", lang.Text{
		"%v đã có phiếu.", "%v already has a ballot paper.",
	})
	ErrAmendment = newUserError("an amendment is to be decided first",
		lang.Text{"Biểu quyết đề nghị sửa đổi trước: %v.", "Vote on the amendment first: %v."})
	ErrVotedOn = newUserError("the motion has been voted on, and is neither amended nor withdrawn any longer",
		lang.Text{
			"Đã biểu quyết, không sửa đổi, rút, hoãn nữa: %v.",
			"It is too late to amend, withdraw or postpone: %v.",
		})
	ErrUndivided = newUserError("the motion has no parts",
		lang.Text{"Nội dung này không có các khoản để tách.", "This motion has no clauses to vote on separately."})
	ErrUncounted = newUserError("those who were not counted could change the result",
		lang.Text{
			"Có bao nhiêu không đồng ý? Kết quả còn tùy số ấy.", "How many were against? The result depends on it.",
		})
	ErrStruck = newUserError("the decision no longer holds",
		lang.Text{"Quyết định này không còn hiệu lực.", "This decision is no longer in force."})
	ErrSeconder = newUserError("who moves a motion cannot second it",
		lang.Text{
			"%v là người đề xuất: người tán thành phải là người khác.",
			"%v moved the motion, so someone else must second it.",
		})
	ErrOfDecision = newUserError("a task says what its decision says",
		lang.Text{
			"Nhiệm vụ này theo lời văn của quyết định: sửa ở mục Quyết định.",
			"This action uses the text of its decision. Edit the decision instead.",
		})
	ErrBallot = newUserError("not who stands, or not the rule, as the title has them now",
		lang.Text{
			"Danh sách hoặc thể lệ không phải của danh hiệu này.",
			"The candidates or the rule do not match this election or award.",
		})
	ErrOwnPaper = newUserError("the title cannot share a ballot paper",
		lang.Text{"Nội dung này phải bỏ phiếu riêng.", "This vote needs its own ballot paper."})
	ErrNeedsBallot = newUserError("the type of ballot paper needs a secret ballot", lang.Text{
		"Loại phiếu này chỉ dùng khi bỏ phiếu kín. Hãy chọn bỏ phiếu kín hoặc đổi cách ghi phiếu.",
		"This type of ballot paper needs a secret ballot. Choose one, or change how voters mark.",
	})
	ErrNeedsPapers = newUserError("the type of ballot paper cannot be counted from totals", lang.Text{
		"Loại phiếu này không tính được từ số tổng. Hãy chọn nhập từng phiếu.",
		"This type of ballot paper cannot be counted from totals. Choose to enter each ballot paper.",
	})
	ErrRatesOnly = newUserError("the vote rates its candidates and has no winners", lang.Text{
		"Phiếu này xếp mức cho từng người, không chọn ai. Hãy ghi kết quả ở màn hình bỏ phiếu.",
		"This ballot rates every name and has no winners. Enter its result on the voting screen.",
	})
	ErrNobodyStruck = newUserError("a paper on which names are struck out has no line for nobody",
		lang.Text{
			"Phiếu gạch tên không có dòng cuối phiếu: bỏ một trong hai.",
			"A strike-out ballot paper cannot have an option below the names. Turn one off.",
		})
	ErrPartDeclared = newUserError("a result of the sheet has been declared",
		lang.Text{
			"Không sửa được phần phiếu của nội dung đã công bố kết quả.",
			"These ballot papers are part of a declared result and cannot be changed.",
		})
	ErrSheetOnce = newUserError("a sheet is not counted a second time",
		lang.Text{
			"Phiếu chung không nhập lần hai được; hãy soát lại từng phiếu đã nhập.",
			"Combined ballot papers cannot have a second count. Review the entries instead.",
		})
	ErrVerdict = newUserError("the verdict is not what the papers give",
		lang.Text{"Kết quả không khớp với số phiếu.", "The result does not match the ballot papers."})

	// Errors that the user resolves by pressing a particular key. They have no
	// message here, because only the screen knows the key.
	ErrNotRunning        = errors.New("meeting: not begun")
	ErrMeetingClosed     = errors.New("meeting: adjourned; only amendments are possible")
	ErrDeclaredFinal     = errors.New("meeting: a declared result is corrected or voided, not undone")
	ErrPlanFixed         = errors.New("meeting: the plan is fixed once the meeting has begun")
	ErrNominationsClosed = errors.New("meeting: nominations are closed")
	ErrNominationsOpen   = errors.New("meeting: nominations are still open")
	ErrNoTellers         = errors.New("meeting: no tellers have been elected")
	ErrNoDuty            = errors.New("meeting: the decision is nothing to be done by a member")
)

// userError is a sentinel error with a log message and a translated message for
// the user.
type userError struct {
	log  string
	text lang.Text
}

func (w *userError) Error() string { return "meeting: " + w.log }

// newUserError returns a sentinel error with the given log message and
// translated user message.
func newUserError(log string, sentence lang.Text) error { return &userError{log, sentence} }

// Wording returns the user message for an error of this package, and reports
// whether it has one. Each %v in the message corresponds to one of the
// [Refusal]'s details, in order.
func Wording(err error) (sentence lang.Text, ok bool) {
	if w, ok := errors.AsType[*userError](err); ok {
		return w.text, true
	}
	return lang.Text{}, false
}

// Refusal is the error for an event that the rules reject. It holds the reason
// and the values that its message needs, such as a name or two numbers that
// differ. See [Wording].
type Refusal struct {
	Why     error // one of this package's sentinels, or an error of meeting/tally
	Details []any
}

// Error returns the reason and its details, for logs.
func (r *Refusal) Error() string {
	if len(r.Details) == 0 {
		return r.Why.Error()
	}
	return r.Why.Error() + ": " + fmt.Sprint(r.Details...)
}

// Unwrap returns r.Why.
func (r *Refusal) Unwrap() error { return r.Why }

// refuse returns the error for an event that the rules reject, as a *Refusal
// with the given reason and details.
func refuse(reason error, details ...any) error { return &Refusal{Why: reason, Details: details} }

// errUnsupported wraps ErrUnknown for a value that only a newer version of the
// program could know, such as a new status or calculator version.
var errUnsupported = fmt.Errorf("%w in this version", ErrUnknown)

// checkOneOf returns errUnsupported unless w is one of the known values.
func checkOneOf[Word ~string](w Word, known ...Word) error {
	return refuseIf(!slices.Contains(known, w), errUnsupported, w)
}

// asVersionError converts an error about an unknown field, value or voting rule
// in the event e to ErrUnknownKind. It returns other errors unchanged. The
// event's hash is valid, so such an event was not altered: a newer version of
// the program wrote it.
func asVersionError(e Event, err error) error {
	if errors.Is(err, ErrBody) || errors.Is(err, errUnsupported) || errors.Is(err, tally.ErrRule) {
		return refuse(ErrUnknownKind, e.Kind)
	}
	return err
}

// asRefusal wraps err, typically from package tally, in a Refusal. It returns
// nil if err is nil.
func asRefusal(err error) error {
	if err == nil {
		return nil
	}
	return &Refusal{Why: err}
}

// firstError returns the first non-nil error, or nil. Callers should pass first
// the error that the user most needs to see.
func firstError(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

// errorOf discards the value of a lookup and returns only its error.
func errorOf[T any](_ T, err error) error { return err }

// refuseIf returns a Refusal if cond is true, and nil otherwise. It lets a
// condition be written as one argument of firstError.
func refuseIf(cond bool, reason error, details ...any) error {
	if cond {
		return refuse(reason, details...)
	}
	return nil
}

// ApartError reports that two copies of a meeting record have diverged, because
// events were added to each on a different computer.
type ApartError struct {
	Shared      int // the number of events that both records begin with
	Here, There int // the number of later events in each record
}

func (e *ApartError) Error() string {
	return fmt.Sprintf("meeting: after event %d the records differ: %d more here, %d there", e.Shared, e.Here, e.There)
}

// checkReason returns ErrReason if reason is blank.
func checkReason(reason string) error { return refuseIf(name.Normalize(reason) == "", ErrReason) }

// checkNotBlank returns ErrEmpty if any of the texts is blank.
func checkNotBlank(texts ...string) error {
	for _, s := range texts {
		if name.Normalize(s) == "" {
			return refuse(ErrEmpty)
		}
	}
	return nil
}
