package paper_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/prose"
	"thuky/meeting/phrase"
	"thuky/meeting/seeded"
	_ "thuky/meeting/seeded"
	"thuky/meeting/tally"
)

// suggestiveWords holds texts that invite a guess at their grammar or meaning. None
// has a comma, which would change the punctuation of a list. None starts with a Vietnamese verb
// of deciding, or is a post of this meeting, because documents avoid repeating those.
var suggestiveWords = []string{
	"Chương trình công tác", "Nghị quyết đại hội", "Mua máy", "Đề nghị làm rõ",
	"Giao ban tuần", "Phiên họp thứ ba", "Giao Sở Y lập dự toán", "Báo cáo phải đủ số liệu", "Các phòng",
	"Phát biểu chỉ đạo", "Tuyên bố lý do", "Ban Chấp hành", "Đại biểu dự đại hội", "Đoàn Chủ tịch lâm thời",
	"Chiến sĩ thi đua", "Huân chương Lao động", "Công ty Hoa Sen", "Chị Hạnh", "Tự ứng cử", "Sao Khuê",
	"Trước Tết", "Nhiệm kỳ 2024 - 2029 mới", "Số 12/GUQ", "Khách", "Vắng mặt",
	"That agendas be circulated", "Report on roofs must reach us", "Send accounts", "To book a hall", "Before Easter",
	"Next spring", "Teleconference", "Online", "At home", "Finance Committee", "Directors", "President",
	"Minutes of last year", "Pledge of Allegiance", "Self-nominated", "Our library", "Visitors", "Apologies received",
	"Thủ tướng Chính phủ", "Hội đồng Thi đua - Khen thưởng Sở Y", "Giám đốc Sở", "Phó Giám đốc",
	"Chủ tịch Hội đồng", "Thư ký", "Vắng có lý do", "Kết luận", "Bảng điểm", "Cờ năm 2019 mới", "Xét tặng",
	"12/GUQ ngày 20/11/2026 gốc", "Prime Minister", "Guests", "Absent", "Vice-Chair", "Approval of accounts",
	"Table of scores", "Proposed prize", "Special resolution",
	"The Annual Dinner", "Bầu Ban Kiểm tra", "Election of Trustees", "Căn cứ Luật Mẫu", "Họp Chuyên đề",
	"Representative of Oxford", "Đại diện Sở Z",
}

// seamPattern matches the last seven suggestive words. Each starts with a word that
// a generated sentence may put before it, and that is then printed once; see
// [prose.WithoutRepeat]. The pattern's group is the rest of the text.
var seamPattern = regexp.MustCompile(`(?i)(?:(?:the|bầu|election of|căn cứ|họp|representative of|đại diện) )+` +
	`(Annual Dinner|Ban Kiểm tra|Trustees|Luật Mẫu|Chuyên đề|Oxford|Sở Z)`)

// A wordSlot is a place where the secretary types her own words.
type wordSlot int

const (
	titleSlot wordSlot = iota
	placeSlot
	itemSlot
	awardSlot
	officeSlot
	nomineeSlot
	nominatorSlot
	topicSlot
	carriedSlot
	lostSlot
	statedSlot
	agreedSlot
	decisionSlot
	taskSlot
	ownerSlot
	helperSlot
	deadlineSlot
	organisationSlot
	memberSlot
	personSlot
	positionSlot
	chairSlot
	chairsPositionSlot
	guestSlot
	guestsPositionSlot
	groupSlot
	authorisationSlot
	votingItemSlot
	directionsItemSlot
	presenterSlot
	vacantOfficeSlot
	headOfficeSlot
	addresseeSlot
	signatorySlot
	signerSlot
	submitterSlot
	lawSlot
	groundsSlot
	attachmentSlot
	originSlot
	slotCount
)

// storedChoices holds the choices of a meeting that decide how it is worded.
type storedChoices struct {
	Language meeting.Language
	Settings meeting.Settings
	Style    meeting.MinutesStyle
	Word     meeting.ResultWord
	Council  meeting.CouncilType
	Grantor  meeting.Grantor
	Group    meeting.GroupRole
}

// TestDocuments_OtherWordsChangeOnlyThoseWords holds the same meeting twice, with
// meaningless words and with suggestive ones.
func TestDocuments_OtherWordsChangeOnlyThoseWords(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		choices := storedChoices{
			Language: rapid.SampledFrom([]meeting.Language{meeting.Vietnam, meeting.Britain, meeting.America}).
				Draw(r, "language"),
			Settings: rapid.SampledFrom([]meeting.Settings{
				{}, {Persons: true}, {Persons: true, Called: "đại hội"}, {Persons: true, Called: "cuộc họp"},
			}).Draw(r, "form"),
			Council: rapid.SampledFrom([]meeting.CouncilType{meeting.NoCouncil, meeting.AwardsCouncil}).
				Draw(r, "council"),
			Grantor: rapid.SampledFrom([]meeting.Grantor{meeting.ByAddressee, meeting.ByPrimeMinister}).
				Draw(r, "grantor"),
			Group: rapid.SampledFrom(meeting.GroupRoles()).Draw(r, "group"),
			Style: rapid.SampledFrom([]meeting.MinutesStyle{meeting.FullRecord, meeting.ConciseMinutes}).
				Draw(r, "style"),
			Word: rapid.SampledFrom(meeting.OutcomesWithoutVoteCounts()).Draw(r, "word"),
		}
		words := rapid.Permutation(suggestiveWords).Draw(r, "words")[:slotCount]
		if got, want := firstChangeBeyondWords(t, choices, words); got != want {
			r.Fatalf("got  %s\nwant %s", got, want)
		}
	})
}

// TestDocuments_EveryWordInEverySlot tries each suggestive text in each slot, which
// random draws would rarely do.
func TestDocuments_EveryWordInEverySlot(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	for _, c := range []storedChoices{
		{Language: meeting.Vietnam, Style: meeting.ConciseMinutes},
		{Language: meeting.Britain, Style: meeting.FullRecord, Settings: meeting.Settings{Persons: true}},
	} {
		c.Word, c.Grantor, c.Group = meeting.WordAgreed, meeting.ByPrimeMinister, meeting.OwnGroup
		for i := range suggestiveWords {
			if !seeded.InSample(i) {
				continue
			}
			words := slices.Concat(suggestiveWords[i:], suggestiveWords[:i])[:slotCount]
			if got, want := firstChangeBeyondWords(t, c, words); got != want {
				t.Errorf("got  %s\nwant %s", got, want)
			}
		}
	}
}

// firstChangeBeyondWords holds a meeting with words and another with meaningless
// words. It returns the first line of their documents that differs in anything else,
// or two empty strings if there is none.
func firstChangeBeyondWords(t *testing.T, c storedChoices, words []string) (got, want string) {
	var neutral, pairs []string
	for i, word := range words {
		neutral = append(neutral, meaninglessWords(wordSlot(i), word))
		pairs = append(pairs, neutral[i], word, strings.ToUpper(neutral[i]), strings.ToUpper(word))
	}
	wantLines := strings.Split(strings.NewReplacer(pairs...).Replace(allDocumentsText(t, c, neutral))+"end", "\n")
	gotLines := strings.Split(allDocumentsText(t, c, words)+"end", "\n")
	for i := range min(len(gotLines), len(wantLines)) {
		got, want = withoutTitleNoun(gotLines[i]), withoutTitleNoun(wantLines[i])
		if got != want && withoutSeams(got) != withoutSeams(want) {
			return got, want
		}
	}
	return "", ""
}

// withoutSeams removes from line the words that a sentence shares with the start of a typed text.
func withoutSeams(line string) string {
	return seamPattern.ReplaceAllString(line, "$1")
}

// withoutTitleNoun removes the noun that Vietnamese needs before the few titles that the law defines.
var withoutTitleNoun = strings.NewReplacer("ặng danh hiệu ", "ặng ", "ẶNG DANH HIỆU ", "ẶNG ").Replace

// meaninglessWords returns a text for the slot that has the shape of words, so
// that ballot papers have the same layout.
func meaninglessWords(slot wordSlot, words string) string {
	letters := []rune(words)
	for i, letter := range letters {
		if letter != ' ' {
			letters[i] = 'z'
		}
	}
	letters[0], letters[1] = 'Q', []rune("abcdefghijklmnopqrstuvwxyàáâãèéêìíòóôõùúý")[slot]
	return string(letters)
}

// allDocumentsText returns the text of every document of a meeting with the given
// choices and words. It leaves out file names, fingerprints and no-break spaces, and
// the heights of rows, which follow the length of a text.
func allDocumentsText(t *testing.T, c storedChoices, words []string) string {
	m := meetingInWords(t, c, words)
	var text strings.Builder
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			d.File = ""
			text.WriteString(papertest.DumpDocument(d) + "\n")
		}
	}
	withoutLayout := strings.NewReplacer(prose.NoBreakSpace, " ", "^", "").Replace(text.String())
	return fingerprintPattern.ReplaceAllString(withoutLayout, "")
}

var fingerprintPattern = regexp.MustCompile(`[0-9a-f]{4}( [0-9a-f]{4})+`)

// meetingInWords returns a closed meeting that has words[slot] in each slot.
func meetingInWords(t *testing.T, c storedChoices, words []string) *meeting.Meeting {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) { setUpInWords(s, c, words) })
	h.At(7, 30,
		meeting.HouseStyleSet{
			Decider: meeting.NoneChosen, LegalBasis: []string{words[lawSlot]},
		},
		meeting.GroupsSet{Groups: []meeting.Group{{Name: words[groupSlot], Role: c.Group}}},
		meeting.PhrasesSet{Phrases: phrase.Set{
			"proposal.grounds": "{số biên bản} " + words[groundsSlot] + ":", "signatures.chair": "Người điều hành",
		}},
		meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{
			{ID: "old", Text: "Mua máy", Origin: words[originSlot]},
		}}).CallRoll().
		At(8, 6, meeting.SubstituteNamed{
			Unit: "c", Person: meeting.Person{Name: "Lan"}, Authority: words[authorisationSlot],
		})
	if h.M.MinutesStyle() != c.Style {
		h.UseStyle(c.Style)
	}
	business, rule := meeting.Motion{About: meeting.Business, Chosen: true}, meeting.MotionRule()
	consensus := rule
	consensus.Method = meeting.Consensus
	h.At(8, 10, meeting.ItemBegun{Item: "talk"},
		meeting.SpeechQueued{ID: "s", Speaker: "Mai", Topic: words[topicSlot]},
		meeting.SpeechBegun{Speech: "s"}).At(8, 12, meeting.SpeechEnded{Speech: "s"}).
		MoveMotion(8, 20, "m1", words[carriedSlot], business).CountHands(8, 21, "m1", 4, 1, 0).
		MoveMotion(8, 22, "m2", words[lostSlot], business).CountHands(8, 23, "m2", 1, 4, 0).
		At(8, 24, meeting.RoundOpened{ID: "m3", Question: words[agreedSlot], Rule: &consensus, Motion: business},
			meeting.ConsensusAsked{Round: "m3", Agreed: true}).Declare(8, 24, "m3", "").
		At(8, 25, meeting.ResultStated{
			ID: "m4", Question: words[statedSlot], Motion: business, Word: c.Word,
		}).
		At(8, 26, meeting.DecisionMade{ID: "x", Text: words[decisionSlot]},
			meeting.Classified{Of: "x", Matter: meeting.Business, With: true}).
		At(8, 27, meeting.ActionGiven{
			ID: "v", Text: words[taskSlot], Owner: words[ownerSlot], Due: words[deadlineSlot],
			With: words[helperSlot],
		}).
		At(8, 30, meeting.ItemBegun{Item: "vote"})
	for hour, id := range []meeting.ID{"flag", "post", "head"} {
		h.At(9+hour, 0,
			meeting.Nominated{Election: id, ID: id + "1", Name: words[nomineeSlot]},
			meeting.Nominated{
				Election: id, ID: id + "2", Unit: "a", By: words[nominatorSlot],
			},
			meeting.NominationsClosed{Election: id}, meeting.RoundOpened{ID: id + "-r", Election: id},
			meeting.PapersIssued{Round: id + "-r", Issued: 5})
		ballot := meeting.PaperSealed{Round: id + "-r", Marks: h.ParseMarks([]string{"11", "11", "10"}[hour])}
		h.At(9+hour, 10, slices.Repeat([]meeting.Body{ballot}, 5)...).Declare(9+hour, 20, id+"-r", "")
	}
	return h.At(12, 0, meeting.VacancyNoted{Election: "vacant", NobodyStood: true}, meeting.ItemBegun{Item: "rest"},
		meeting.SpeechQueued{ID: "g", Speaker: words[guestSlot]},
		meeting.SpeechBegun{Speech: "g"}).At(12, 5, meeting.SpeechEnded{Speech: "g"}, meeting.Closed{Draft: true}).M
}

// setUpInWords puts the words that are typed before the meeting into s, and stores
// every choice that would otherwise be proposed from them.
func setUpInWords(s *meeting.Setup, c storedChoices, words []string) {
	info := &s.Info
	info.Locale, info.Settings, info.Council = meeting.LocaleAt(c.Language, info.Start), c.Settings, c.Council
	info.Title, info.Place, info.Organisation = words[titleSlot], words[placeSlot], words[organisationSlot]
	info.Addressee, info.Submitter, info.Attached = words[addresseeSlot], words[submitterSlot], words[attachmentSlot]
	info.Authority, info.Signatory, info.Signer = meeting.NoneChosen, words[signatorySlot], words[signerSlot]

	s.Units[0].Name = words[memberSlot]
	s.Units[1].Name = "Trạm B" // a name plate merges a position with a member's name if they share a word
	s.Units[1].Representative = meeting.Person{Name: words[personSlot], Office: words[positionSlot]}
	s.Officers = append(s.Officers, meeting.Officer{
		ID: "chair", Role: meeting.Chair,
		Person: meeting.Person{Name: words[chairSlot], Office: words[chairsPositionSlot]},
	})
	s.Guests = []meeting.Guest{
		{ID: "guest", Person: meeting.Person{Name: words[guestSlot], Office: words[guestsPositionSlot]}},
	}

	s.Items[1].Name, s.Items[1].Type, s.Items[1].Who = words[itemSlot], meeting.Report, words[presenterSlot]
	s.Items[2].Name = words[votingItemSlot]
	s.Items[3].Name, s.Items[3].Type, s.Items[3].Who = words[directionsItemSlot], meeting.Directing, words[guestSlot]

	award := &s.Elections[0]
	award.Name, award.For, award.Grantor = words[awardSlot], meeting.Collectives, c.Grantor
	oneSeat := award.Rule
	oneSeat.Quota, oneSeat.Marks = 1, 1
	s.Elections = append(s.Elections,
		meeting.NewElection{ID: "post", Name: words[officeSlot], Office: meeting.DeputyOffice, Rule: award.Rule},
		meeting.NewElection{ID: "head", Name: words[headOfficeSlot], Office: meeting.HeadOffice, Rule: oneSeat},
		meeting.NewElection{ID: "vacant", Name: words[vacantOfficeSlot], Office: meeting.OtherOffice, Rule: oneSeat})
}

func TestMinutes_CallNoMotionSpecialByItsMajority(t *testing.T) {
	rule := meeting.MotionRule()
	rule.Base, rule.Threshold, rule.Strict = tally.Cast, tally.Fraction{Num: 3, Den: 4}, false
	for _, special := range []bool{false, true} {
		h := papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Info.Locale = meeting.LocaleAt(meeting.Britain, s.Info.Start)
		}).CallRoll().At(8, 10, meeting.RoundOpened{
			ID: "m", Question: "That the rules be changed", Rule: &rule, Special: special,
		}).CountHands(8, 11, "m", 4, 1, 0)
		minutes := papertest.DumpDocument(paper.Minutes(h.M))
		if strings.Contains(minutes, "special resolution") != special {
			t.Errorf("special is %t:\n%s", special, minutes)
		}
	}
}
