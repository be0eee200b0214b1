package meeting

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// NewElection holds the details and voting rule of an election or award (danh
// hiệu, hình thức khen thưởng).
type NewElection struct {
	ID       ID      `json:"id"`
	Name     string  `json:"name"`     // the name on screen: "Cờ thi đua Chính phủ"
	Official string  `json:"official"` // the name in documents, if different: "Cờ thi đua của Chính phủ"
	Rule     Rule    `json:"rule"`
	From     ID      `json:"from"` // the vote whose winners are the candidates; empty for open nominations
	Office   Office  `json:"office,omitempty"`
	Ceiling  Ceiling `json:"ceiling,omitzero"`

	For Recipients `json:"for,omitempty"` // who may receive the award; if empty, see RecipientsOf

	Grantor Grantor `json:"grantor,omitempty"` // who grants the award; read it with Election.GrantedBy

	Shared bool `json:"shared,omitempty"` // shares a combined ballot paper with others marked Shared
}

// eventVersion returns the lowest version of the ElectionAdded and ElectionChanged
// events that can store this election or award. Version 2 adds majorities of
// the ballot papers that have a mark. Version 3 adds the fields For, Shared and
// Rule.Nobody. Version 4 adds voting by striking out names.
func (n NewElection) eventVersion() int {
	switch {
	case n.Rule.Strike:
		return 4
	case n.For != "", n.Shared, n.Rule.Nobody != "":
		return 3
	case n.Rule.countsShareOfMarkedPapers():
		return 2
	}
	return 1
}

// Election is an election or award, with its nominees.
type Election struct {
	NewElection
	Nominees    []*Nominee
	Closed      bool         // nominations are closed
	ClosedIn    ID           // the item under which nominations are minuted; set when they first close
	ListChanges []ListChange // the history of the list of nominees

	Postponement *Postponement // nil unless it was postponed; see [Meeting.IsPostponed]

	verb    string // see Verb
	order   []ID   // see NomineesOrdered
	byVotes []ID   // see nomineesByVotes

	vacancy *Vacancy // see Meeting.Vacancy

	hasSeatsInDoubt bool // see HasSeatsInDoubt
}

// ListChange is one change in the history of a list of nominees. Body is the
// event that made it: [Nominated], [NomineeRuled], [NominationsClosed],
// [NominationsReopened], or [WinnersDropped] with one nominee.
type ListChange struct {
	Body Body
	At   time.Time
	Item ID // the running item or the last one; empty before the first
}

func (m *Meeting) logNomineeListChange(election *Election, b Body, e Event) {
	election.ListChanges = append(election.ListChanges, ListChange{b, e.Occurred, m.currentItemID()})
}

// OnPaper returns the name to print in documents: Official if it is set, and
// Name otherwise.
func (e *Election) OnPaper() string {
	if e.Official != "" {
		return e.Official
	}
	return e.Name
}

// Election returns the election or award with the given ID, or nil if there is
// none.
func (m *Meeting) Election(id ID) *Election { return findByID(m.Elections, id) }

// checkNotVotedOn returns ErrListFrozen if a vote has been opened on the
// election or award e and has not been cancelled. Neither e nor its nominees
// may change then.
func (m *Meeting) checkNotVotedOn(e *Election) error {
	return refuseIf(m.LastRound(e) != nil, ErrListFrozen, e.Name)
}

// checkNomineesNotFrozen returns ErrListFrozen if the nominees for e can no
// longer change, because a vote on them was opened and not cancelled. It
// returns nil if nominations have since been reopened for a new election.
func (m *Meeting) checkNomineesNotFrozen(e *Election) error {
	return refuseIf(e.Closed && m.LastRound(e) != nil, ErrListFrozen, e.Name)
}

// ElectionAdded adds an election or award, under the item that [Meeting.ItemForElection] proposes.
type ElectionAdded struct {
	NewElection
}

// ElectionChanged changes the name or rule of an election or award before voting
// on it opens.
type ElectionChanged struct {
	NewElection
}

// ElectionRemoved removes an election or award before voting on it opens.
type ElectionRemoved struct {
	Election ID `json:"title"`
}

var (
	_ = registerEvent[ElectionAdded]("title-added/2", "title-added/3", "title-added/4")
	_ = registerEvent[ElectionChanged]("title-changed/2", "title-changed/3", "title-changed/4")
	_ = registerEvent[ElectionRemoved]()
)

// Kind returns the name and version of the event in the record.
func (b ElectionAdded) Kind() string {
	return eventKindWithFeatures("title-added/"+strconv.Itoa(b.eventVersion()),
		electionFeatures(b.NewElection))
}

func (b ElectionAdded) check(m *Meeting, _ time.Time) error {
	return firstError(m.checkNewID(b.ID), m.checkElectionOrAward(b.NewElection))
}

func (m *Meeting) checkElectionOrAward(n NewElection) error {
	for _, e := range m.Elections {
		if e.ID != n.ID && name.Recorded(e.Name) == name.Recorded(n.Name) {
			return refuse(ErrSameName, e.Name)
		}
	}
	// Candidates may come only from an earlier entry, which prevents cycles.
	if n.From != "" {
		source, self := indexByID(m.Elections, n.From), indexByID(m.Elections, n.ID)
		if source < 0 || (self >= 0 && source >= self) {
			return refuse(ErrUnknown, n.From)
		}
	}
	return firstError(checkNotBlank(n.Name), n.checkOfficeAndWinnerLimit(), n.Grantor.check(), n.Rule.check())
}

func (b ElectionAdded) checkLaterRules(m *Meeting) error {
	return m.checkSourceHasWinners(b.NewElection)
}

func (b ElectionChanged) checkLaterRules(m *Meeting) error {
	return m.checkSourceHasWinners(b.NewElection)
}

// checkSourceHasWinners returns ErrGradedSource if n would draw its candidates
// from a graded vote, or would be a graded vote from which another draws them. It
// also refuses to make the winner of a choice between options a candidate.
func (m *Meeting) checkSourceHasWinners(n NewElection) error {
	for _, e := range m.Elections {
		switch {
		case n.From == e.ID && e.GivesEveryCandidateAGrade():
			return refuse(ErrGradedSource, n.Name, e.Name)
		case e.From != "" && e.From == n.ID && n.GivesEveryCandidateAGrade():
			return refuse(ErrGradedSource, e.Name, n.Name)
		case n.From == e.ID && e.IsChoice(), e.From != "" && e.From == n.ID && n.For == Options:
			return refuse(ErrWrongMethod)
		}
	}
	return nil
}

func (b ElectionAdded) apply(m *Meeting, _ Event) {
	m.placeNewElection(b.ID)
	m.Elections = append(m.Elections, &Election{NewElection: b.NewElection})
	m.refreshNomineesFromWinners()
}

// Kind returns the name and version of the event in the record.
func (b ElectionChanged) Kind() string {
	return eventKindWithFeatures("title-changed/"+strconv.Itoa(b.eventVersion()),
		electionFeatures(b.NewElection))
}

func (b ElectionChanged) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.ID)
	if err != nil {
		return err
	}
	hasOwnNominees := slices.ContainsFunc(e.Nominees, func(*Nominee) bool { return e.From == "" })
	return firstError(
		m.checkNotVotedOn(e),
		m.checkElectionOrAward(b.NewElection),
		refuseIf(e.equal(b.NewElection), ErrNoChange),
		refuseIf(b.From != e.From && hasOwnNominees, ErrStillNeeded, e.Name),
	)
}

// equal reports whether two elections or awards have the same details. It
// treats nil and empty Rule.Ties as equal, since both allow every way of
// settling a tie.
func (n NewElection) equal(other NewElection) bool {
	ties := slices.Equal(n.Rule.Ties, other.Rule.Ties)
	n.Rule.Ties, other.Rule.Ties = nil, nil
	return ties && reflect.DeepEqual(n, other)
}

func (b ElectionChanged) apply(m *Meeting, _ Event) {
	e := m.Election(b.ID)
	if e.From != b.From {
		e.Nominees, e.ListChanges, e.Closed = nil, nil, false
	}
	e.hasSeatsInDoubt = e.hasSeatsInDoubt && b.Rule.Quota == e.Rule.Quota
	e.NewElection = b.NewElection
	m.refreshNomineesFromWinners()
}

// Kind returns the name and version of the event in the record.
func (ElectionRemoved) Kind() string { return "title-removed/1" }

func (b ElectionRemoved) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	for _, other := range m.Elections {
		if other.From == e.ID {
			return refuse(ErrStillNeeded, other.Name)
		}
	}
	if len(m.RoundsOn(e)) > 0 {
		return refuse(ErrListFrozen, e.Name)
	}
	if lines := m.Registrations(e.ID); len(lines) > 0 {
		return refuse(ErrStillNeeded, m.RegisteredName(lines[0]))
	}
	return nil
}

func (b ElectionRemoved) apply(m *Meeting, _ Event) {
	m.Elections = removeByID(m.Elections, b.Election)
}

// checkOfficeAndWinnerLimit validates three details of an election or award:
// the office that it fills, who may receive it, and the limit on the share of
// winners. An election of the organisation's head must have exactly one seat.
func (n NewElection) checkOfficeAndWinnerLimit() error {
	ceiling := n.Ceiling.Share
	return firstError(
		checkOneOf(n.Office, Award, HeadOffice, DeputyOffice, OtherOffice),
		checkOneOf(n.For, "", Anybody, Individuals, Collectives, Options),
		refuseIf(n.Office == HeadOffice && n.Rule.Quota != 1, ErrRange, n.Rule.Quota),
		refuseIf(n.Ceiling != (Ceiling{}) && (ceiling.Num < 0 || ceiling.Den < 1 || ceiling.Num > ceiling.Den),
			ErrRange, ceiling),
	)
}

// Office is the type of position that an election fills. It is empty for an
// award.
type Office string

// The types of position.
const (
	Award        Office = ""       // not an office: the winners are proposed for an award
	HeadOffice   Office = "head"   // the organisation's head (Trưởng Cụm)
	DeputyOffice Office = "deputy" // a deputy (Phó Trưởng Cụm) or any other post, such as treasurer
	OtherOffice  Office = "other"  // a post that is never taken for the head's deputy
)

// These prefixes identify a Vietnamese name as that of an office rather than an
// award. The first list covers heads and deputies, and the second covers other
// offices.
var (
	headOfficePrefixes = []string{
		"trưởng ", "phó ", "cụm trưởng", "cụm phó", "khối trưởng", "khối phó", "chủ tịch", "chủ nhiệm", "bí thư",
		"chi hội ",
	}
	otherOfficePrefixes = []string{
		"ban ", "ủy viên", "uỷ viên", "tổng thư ký", "thư ký", "thủ quỹ", "đại biểu", "tổ trưởng",
	}
)

// hasTitlePrefix reports whether the name of an election or award begins with
// one of the lower-case prefixes. It ignores case and a leading "Bầu" (elect).
func hasTitlePrefix(title string, prefixes []string) bool {
	subject := strings.TrimPrefix(strings.ToLower(name.Normalize(title)), "bầu ") + " "
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(subject, prefix) })
}

// isNameOfOffice reports whether a Vietnamese name is that of an election to an
// office, rather than of an award.
func isNameOfOffice(title string) bool {
	return hasTitlePrefix(title, slices.Concat(headOfficePrefixes, otherOfficePrefixes)) ||
		strings.HasPrefix(strings.ToLower(title), "bầu ")
}

// awardWords holds the words that mark a Vietnamese name as that of an award.
var awardWords = slices.Concat(presidentsAwards, []string{
	"khen", "thưởng", "tặng", "thi đua", "danh hiệu", "cờ", "giải", "cúp", "huy chương", "huy hiệu", "kỷ niệm chương",
	"tiên tiến", "xuất sắc", "tiêu biểu", "ưu tú", "giỏi", "điển hình", "quyết thắng", "vững mạnh", "biểu dương",
	"tuyên dương", "vinh danh", "tôn vinh", "công nhận", "đề nghị", "xếp loại", "sáng kiến", "tập thể", "cá nhân",
	"hoàn thành",
})

// OfficeOf proposes, from a name and a number of seats, which type of position
// an election fills, or whether it is an award. It returns Award only in a
// Vietnamese meeting, if the name is empty or has the words of an award, or if
// the number of winners is unlimited.
func (i Info) OfficeOf(title string, places int) Office {
	head := strings.ToLower(i.Head)
	switch {
	case !i.conventions().awardByDefault:
		if places == 1 && name.Equal(title, i.Head) {
			return HeadOffice
		}
	case !isNameOfOffice(title) && (title == "" || places == 0 || name.HasPhrase(name.Letters, title, awardWords...)):
		return Award
	case places == 1 && head != "" && hasTitlePrefix(title, []string{head + " "}):
		return HeadOffice
	case i.conventions().deputyByDefault && !isNameOfOffice(title):
		return OtherOffice
	}
	return DeputyOffice
}

// Recipients specifies who may receive an award.
type Recipients string

// The types of recipient.
const (
	Anybody     Recipients = "anybody"     // groups and individuals (tập thể và cá nhân)
	Individuals Recipients = "individuals" // individuals only (cá nhân)
	Collectives Recipients = "collectives" // groups only (tập thể)
	Options     Recipients = "options"     // nobody: the meeting chooses between things, such as sites or books
)

// IsChoice reports whether the candidates of e are [Options]. It returns false if e is nil.
func (e *Election) IsChoice() bool { return e != nil && e.Office == Award && e.For == Options }

// IsAward reports whether n honours or grades its candidates. It returns false for an election,
// and for a choice between [Options], whose Office is also [Award].
func (n NewElection) IsAward() bool { return n.Office == Award && n.For != Options }

// RecipientsOf guesses from an award's name whether it is for individuals or
// for groups. It returns Anybody for an award that suits both, such as a
// certificate of merit or a medal.
func RecipientsOf(award string) Recipients {
	award = strings.TrimPrefix(strings.ToLower(name.Normalize(award)), "danh hiệu ")
	switch {
	case hasTitlePrefix(award, []string{"chiến sĩ ", "chiến sỹ ", "lao động tiên tiến", "cá nhân"}):
		return Individuals
	case hasTitlePrefix(award, []string{"cờ thi đua", "tập thể", "đơn vị"}):
		return Collectives
	}
	return Anybody
}

// Recipients returns who may receive the award. For an election it returns
// Anybody.
func (n NewElection) Recipients() Recipients {
	if n.Office != Award {
		return Anybody
	}
	return cmp.Or(n.For, RecipientsOf(cmp.Or(n.Official, n.Name)))
}

// WithRecipients returns the award with its For field, which says who may
// receive it, set explicitly. Otherwise the recipients are guessed from the
// award's name, and could change if it is renamed.
func (n NewElection) WithRecipients() NewElection {
	if n.Office == Award {
		n.For = n.Recipients()
	}
	return n
}

// Ceiling limits the number of winners of an award to a share of the candidates
// or members. Exceeding it causes only a warning, because the legal limit (20%
// for one Government award) applies to a whole ministry, not to one meeting.
type Ceiling struct {
	Share  tally.Fraction `json:"share"`
	Source string         `json:"source"`
}

// AboveCeiling reports whether the award e has more winners than its [Ceiling]
// allows. The parameter "pending" is the number of further winners who are not
// yet declared. AboveCeiling also returns the number of winners and the total
// to which the limit applies. That total is the number of members or, if the
// candidates are the winners of another vote, the number of those winners.
func (m *Meeting) AboveCeiling(e *Election, pending int) (winners, base int, above bool) {
	if e.Ceiling == (Ceiling{}) {
		return 0, 0, false
	}
	base = m.Turnout().Members
	if source := m.Election(e.From); source != nil {
		base = len(m.Winners(source))
	}
	winners = len(m.Winners(e)) + pending
	return winners, base, int64(winners)*e.Ceiling.Share.Den > e.Ceiling.Share.Num*int64(base)
}

// Awards reports whether the meeting may propose awards as well as hold
// elections.
func (m *Meeting) Awards() bool {
	return m.Info.conventions().expectsAwards ||
		slices.ContainsFunc(m.Elections, func(e *Election) bool {
			return e.IsAward() && !e.GivesEveryCandidateAGrade()
		})
}

// OnlyProposes reports whether e is an award that the meeting recommends to
// another body, rather than an office or a prize that the meeting gives itself.
func (m *Meeting) OnlyProposes(e *Election) bool {
	ownPrize := m.Info.conventions().givesOwnAwards && m.Info.Addressee == ""
	return !ownPrize && e.WinnersNeedOutsideApproval()
}

// VerbChosen sets the verb with which documents and slides report the winners of
// an award or other recommendation, such as "đề nghị công nhận" or "recommends".
// An empty verb restores the standard wording. The verb changes no result, so it
// can be set until the minutes are signed.
type VerbChosen struct {
	Election ID     `json:"title"`
	Verb     string `json:"verb"`
}

var _ = registerEvent[VerbChosen]()

// Kind returns the name and version of the event in the record.
func (VerbChosen) Kind() string { return "verb-chosen/1" }

func (b VerbChosen) check(m *Meeting, _ time.Time) error {
	e, err := requireByID(m.Elections, b.Election)
	if err != nil {
		return err
	}
	return firstError(refuseIf(e.Office != Award, ErrWrongMethod), refuseIf(e.verb == b.Verb, ErrNoChange))
}

func (b VerbChosen) apply(m *Meeting, _ Event) { m.Election(b.Election).verb = b.Verb }

// VerbForAwardResult returns the verb with which documents report the winners
// of the award e, such as "recommends"; see [VerbChosen]. It returns "" if none
// was chosen, or if e is nil or an election to an office.
func (e *Election) VerbForAwardResult() string {
	if e == nil || e.Office != Award {
		return ""
	}
	return e.verb
}

// WinnersNeedOutsideApproval reports whether the meeting only recommends the
// winners of the award e, and another organisation makes the final decision.
//
// It is false for an election, for a vote that grades every candidate, and for
// an award that is granted [ByMeeting].
func (e *Election) WinnersNeedOutsideApproval() bool {
	return e.Office == Award && !e.GivesEveryCandidateAGrade() && e.GrantedBy() != ByMeeting
}

// Grantor is the authority that grants an award.
type Grantor string

// The authorities that can grant an award.
const (
	ByAddressee     Grantor = "addressee"      // the recipient of the award proposal (Tờ trình)
	ByPrimeMinister Grantor = "prime-minister" // Thủ tướng Chính phủ
	ByPresident     Grantor = "president"      // Chủ tịch nước
	ByMeeting       Grantor = "meeting"        // the meeting's result is final, so nothing is proposed
)

func (g Grantor) check() error {
	return checkOneOf(g, "", ByAddressee, ByPrimeMinister, ByPresident, ByMeeting)
}

var (
	// presidentsAwards names the orders, medals, prizes and State titles that only
	// the President grants (Luật Thi đua, khen thưởng 2022, Điều 77). The medals are
	// listed by name, because a contest also has medals.
	presidentsAwards = slices.Concat(
		[]string{"huân chương", "giải thưởng hồ chí minh", "giải thưởng nhà nước", "danh hiệu vinh dự nhà nước"},
		joinEach("huy chương", "quân kỳ|vì an ninh tổ quốc|chiến sĩ vẻ vang|chiến sỹ vẻ vang|hữu nghị"),
		joinEach("nhà giáo|thầy thuốc|nghệ sĩ|nghệ sỹ|nghệ nhân", "nhân dân|ưu tú"),
		joinEach("anh hùng", "lao động|lực lượng vũ trang"),
		joinEach("tỉnh|thành phố|bà mẹ việt nam", "anh hùng"),
	)
	// primeMinistersAwards names the awards that the Prime Minister grants.
	primeMinistersAwards = slices.Concat(
		joinEach("cờ|cờ của|cờ thi đua|cờ thi đua của|bằng khen|bằng khen của", "chính phủ|thủ tướng"),
		joinEach("chiến sĩ|chiến sỹ", "thi đua toàn quốc"),
		[]string{"government emulation flag"},
	)
	// requestVerbs holds the verbs, or their stems, that ask another body to decide.
	requestVerbs = []string{
		"đề nghị", "đề xuất", "đề cử", "kiến nghị", "giới thiệu", "trình",
		"recommend", "propos", "nominat", "request", "submit", "put forward", "puts forward",
	}
)

// GrantorOf proposes who grants an award, from its name in documents and the
// verb that reports its winners. The verb may be empty; see [VerbChosen].
func GrantorOf(award, verb string) Grantor {
	inVerb := func(stem string) bool { return strings.Contains(name.Fold(verb), name.Fold(stem)) }
	switch {
	case verb != "" && !slices.ContainsFunc(requestVerbs, inVerb):
		return ByMeeting
	case name.HasPhrase(name.Letters, award, presidentsAwards...):
		return ByPresident
	case name.HasPhrase(name.Letters, award, primeMinistersAwards...):
		return ByPrimeMinister
	}
	return ByAddressee
}

// GrantedBy returns who grants the award e: the stored choice, or else the
// proposal of [GrantorOf].
func (e *Election) GrantedBy() Grantor {
	if e.IsChoice() {
		return ByMeeting
	}
	if e.Grantor != "" {
		return e.Grantor
	}
	return GrantorOf(e.OnPaper(), e.verb)
}

// joinEach returns every phrase that consists of one of the starts and one of the
// ends. Both lists are separated by "|".
func joinEach(starts, ends string) (phrases []string) {
	for start := range strings.SplitSeq(starts, "|") {
		for end := range strings.SplitSeq(ends, "|") {
			phrases = append(phrases, start+" "+end)
		}
	}
	return phrases
}

// NoneChosen is stored in a text field to decline the proposal that would apply
// if the field were empty.
const NoneChosen = "-"

// chosenOr returns the stored text, or proposed if nothing is stored. It returns
// "" for [NoneChosen].
func chosenOr(stored, proposed string) string {
	if stored == NoneChosen {
		return ""
	}
	return cmp.Or(stored, proposed)
}

// awardsCouncilPattern matches the name of an awards council. Its group is the
// organisation that the council advises, if the name includes it.
var awardsCouncilPattern = lazy.Regexp(`^(?i:hội đồng .*khen thưởng)(?: (\p{Lu}.+)|.*)`)

// DeciderOf proposes to whom the addressee of an award proposal passes it for a
// decision. It returns "" unless the addressee is an awards council, which only
// advises.
func DeciderOf(addressee string) string {
	if awardsCouncilPattern().MatchString(name.Normalize(addressee)) {
		return "cấp có thẩm quyền"
	}
	return ""
}

// AwardDecider returns who decides on the award proposal after its addressee: the
// stored choice, or else the proposal of [DeciderOf]. It returns "" if the
// addressee decides.
func (m *Meeting) AwardDecider() string {
	return chosenOr(m.HouseStyle.Decider, DeciderOf(m.Info.Addressee))
}

// AwardSubmitter returns the organisation that submits a council's award proposal:
// the stored choice, or else a proposal. It returns "" if the group that meets
// submits the document itself.
func (i Info) AwardSubmitter() string {
	if i.TypeOfCouncil() == NoCouncil {
		return ""
	}
	return chosenOr(i.Submitter, i.proposedSubmitter())
}

// proposedSubmitter returns the organisation that a council advises, judging by the
// letterhead. It returns "" if the letterhead names a signer.
func (i Info) proposedSubmitter() string {
	if i.Authority+i.Signatory+i.Signer != "" {
		return ""
	}
	parent := awardsCouncilPattern().ReplaceAllString(name.Normalize(cmp.Or(i.Agency, i.Organisation)), "$1")
	if strings.HasPrefix(name.Fold(parent), "hội đồng") {
		return ""
	}
	return parent
}
