package procedure_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// headingRoutes holds the ways to change the words old to now in the name of an item.
var headingRoutes = map[string]func(b board, index int, old, now string){
	"form": func(b board, index int, old, now string) {
		b.renameInForm(index, strings.Replace(b.item(index).Name, old, now, 1))
	},
	"minutes": func(b board, index int, old, now string) {
		before, _, _ := strings.Cut(b.item(index).Name, old)
		b.retypeInMinutes(before, old, now)
	},
	"replace all": func(b board, _ int, old, now string) { b.replaceAll(old, now) },
}

// mayDiffer matches the parts of a document in which a corrected meeting differs from its twin.
var mayDiffer = regexp.MustCompile(strings.Join([]string{
	`\d\d?([.:h]| giờ )\d\d`,                              // keys take time
	`\d+ (events, code|sự kiện, mã đối chiếu) [0-9a-f ]+`, // the record's length and fingerprint
	`.*(was corrected after the vote|đã được sửa sau khi).*`,
}, "|"))

// sentInAdvance names the documents that keep the words with which they were sent.
var sentInAdvance = []string{"programme", "invitation"}

// comparableText returns the lines of every document of m that a twin must share.
func comparableText(m *meeting.Meeting, except ...string) (lines string) {
	for _, kind := range paper.Kinds() {
		if slices.Contains(except, kind.Name) {
			continue
		}
		for _, d := range kind.Build(m) {
			for line := range strings.Lines(mayDiffer.ReplaceAllString(export.Text(d), "")) {
				if words := storytest.Normalise(line); words != "" {
					lines += kind.Name + ": " + words + "\n"
				}
			}
		}
	}
	return lines
}

func wantSameText(t *testing.T, got, want string) {
	t.Helper()
	gotLines, wantLines := strings.Split(got, "\n"), strings.Split(want, "\n")
	for i := range min(len(gotLines), len(wantLines)) { // the last line of each is empty
		if gotLines[i] != wantLines[i] {
			t.Fatalf("got\n%s\ninstead of\n%s", gotLines[i], wantLines[i])
		}
	}
}

// The moments at which the secretary can correct something in [holdBoard].
const (
	whilePlanning = iota
	beforeVote
	afterVote
	afterClose
)

// boardWords holds the words of a board that a twin may get wrong.
type boardWords struct {
	boardPeople
	heading, subItem, motion string
}

// holdBoard holds a whole meeting with the given words, and calls correct at the given moment. The
// meeting does not reach its last item.
func holdBoard(t *testing.T, l lang.Lang, w boardWords, moment int, correct func(board)) *meeting.Meeting {
	t.Helper()
	b := planBoard(t, l, w.boardPeople,
		"1. Pond", "2. "+w.heading, "3. "+consentHeading[l], "3.1 "+w.subItem, "4. Roof", "5. Gate")
	b.SelectItem(2).Press("f5", "space", "enter")
	b.planMotion(4, w.motion)

	for i, next := range []func(){b.hearGuest, func() { b.carry(1); b.carry(2); b.carry(4) }, b.close, func() {}} {
		if i == moment {
			correct(b)
		}
		next()
	}
	return b.M()
}

// A mistake is one way to get some words wrong, and to correct them.
type mistake struct {
	name         string
	right, wrong boardWords
	moment       int
	correct      func(board)
}

// motionTitles holds each form of title that gives a motion.
var motionTitles = [][]string{
	lang.Vietnamese: {
		"Thông qua khoản chi 550 triệu", "Thông qua khoản chi 550 triệu; thông qua quy chế",
		"Thông qua khoản chi 550 triệu, phổ biến cách dùng", "Nội dung đã hoãn: “Chi 550 triệu”",
	},
	lang.English: {
		"To approve a grant of 550 pounds", "To adopt a budget of 550 pounds", "That 550 pounds be paid",
		"Motion: that 550 pounds be paid", "Approval of a grant of 550 pounds", "Adoption of 550 rules",
		"Acceptance of 550 kites", "Ratification of 550 orders", "Appointment of 550 marshals",
		"Approval of 550 pounds; adoption of the rules", "Postponed motion: “That 550 pounds be paid”",
	},
}

// mistakesIn returns a mistake for each kind of words, route and moment.
func mistakesIn(l lang.Lang) (all []mistake) {
	right := boardWords{usualPeople, motionTitles[l][0], hallLease[l], lang.Text{"Mua ngói đỏ", "To buy red tiles"}[l]}
	add := func(name string, last int, spoil func(*boardWords), correct func(board)) {
		wrong := right
		spoil(&wrong)
		for moment := range last + 1 {
			all = append(all, mistake{fmt.Sprint(name, "/moment ", moment), right, wrong, moment, correct})
		}
	}

	const stranger = "Lý Quốc Tân"
	for i, now := range []string{right.guest, right.secretary, right.member} {
		spoil := func(w *boardWords) { *[]*string{&w.guest, &w.secretary, &w.member}[i] = stranger }
		add(now+"/form", afterVote, spoil, func(b board) { b.editPerson(stranger, now) })
		add(now+"/correct this", afterClose, spoil, func(b board) { b.correctPerson(stranger, now) })
		add(now+"/replace all", afterClose, spoil, func(b board) { b.replaceAll(stranger, now) })
	}

	oldTiles := func(w *boardWords) { w.motion += " 700" }
	add("motion/replace all", afterClose, oldTiles, func(b board) { b.replaceAll(right.motion+" 700", right.motion) })

	for _, route := range slices.Sorted(maps.Keys(headingRoutes)) {
		correct := headingRoutes[route]
		add("sub-item/"+route, afterClose, func(w *boardWords) { w.subItem = "Old " + w.subItem },
			func(b board) { correct(b, 3, "Old "+hallLease[l], hallLease[l]) })

		last := beforeVote // renaming never changes the words of a vote
		if route == "replace all" {
			last = afterClose
		}
		for _, right.heading = range motionTitles[l] {
			spoil := func(w *boardWords) { w.heading = strings.Replace(w.heading, "550", "500", 1) }
			add(right.heading+"/"+route, last, spoil, func(b board) { correct(b, 1, "500", "550") })
		}
	}
	return all
}

func TestRewording_GivesDocumentsOfTwin(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		mistakes := mistakesIn(l)
		if !seeded.Exhaustive() {
			mistakes = seeded.Sample(seeded.Sample(mistakes[1+int(l):]))
		}

		twins := map[boardWords]*meeting.Meeting{}
		for _, x := range mistakes {
			t.Run(x.name, func(t *testing.T) {
				if twins[x.right] == nil {
					twins[x.right] = holdBoard(t, l, x.right, whilePlanning, func(board) {})
				}
				corrected, twin := holdBoard(t, l, x.wrong, x.moment, x.correct), twins[x.right]

				except := sentInAdvance[:min(x.moment, 1)*len(sentInAdvance)]
				wantSameText(t, comparableText(corrected, except...), comparableText(twin, except...))
				wantSameText(t, agendaOf(copyOf(t, corrected)), agendaOf(copyOf(t, twin)))
			})
		}
	})
}

// actAtRandom takes up to n random steps in the consent item of a board from planConsentBoard.
func (b board) actAtRandom(random *rand.Rand, n int) {
	b.T.Helper()
	m := b.M()
	recorded := len(m.Trail())
	for i := range random.IntN(n + 1) {
		id, it := meeting.ID(fmt.Sprint("v", recorded, "-", i)), m.Items[1+random.IntN(3)]
		switch step := random.IntN(8); {
		case step == 0 && it.Level > 1 && m.IsWaiting(it):
			storytest.TryToRecord(m, meeting.ItemSetAside{Item: it.ID, Disposal: meeting.ItemPostponed})
		case step == 1 && it.Level > 1:
			storytest.TryToRecord(m, meeting.ItemBegun{Item: it.ID})
		case step == 2 && slices.Contains(m.ConsentCandidates(m.Items[1]), it):
			storytest.TryToRecord(m, m.EventsToTickSubItems(map[meeting.ID]bool{it.ID: random.IntN(2) == 0})...)
		case step > 2 && m.WaitingMotions(m.Items[1]) != nil:
			opened := meeting.RoundOpened{
				ID: id, Question: "Other words", Rule: new(meeting.MotionRule()),
				Row: m.RowOf(m.WaitingMotions(m.Items[1])[0]),
			}
			endings := []meeting.Body{
				meeting.ResultStated{Round: id, Word: meeting.WordCarried},
				meeting.ResultStated{Round: id, Word: meeting.WordLost},
				meeting.MotionLeft{Round: id, State: meeting.PutOff},
			}
			storytest.TryToRecord(m, meeting.ItemBegun{Item: m.Items[1].ID}, opened, endings[random.IntN(3)])
		}
	}

	var bodies []meeting.Body
	for _, s := range m.Trail()[recorded:] {
		bodies = append(bodies, s.Body)
	}
	b.record(bodies...)
}

// progressOf describes how far m has come, without any of its words.
func progressOf(m *meeting.Meeting) (lines string) {
	for _, it := range m.Items {
		_, isConfidential := m.ClosedSession(it.ID)
		waiting := slice.Map(m.WaitingMotions(it), func(p meeting.PlanRow) string { return fmt.Sprint(m.RowOf(p)) })
		lines += fmt.Sprintln(it.State(), m.IsWaiting(it), m.WasTakenWithParent(it), m.SharesParentsVote(it),
			m.RowOf(m.ConsentMotion(it)), waiting, isConfidential)
	}
	for _, r := range m.Rounds {
		clause := m.CoveredItemsClause(r)
		lines += fmt.Sprintln(clause != "", strings.Count(clause, ";"), m.Secrets().IsConfidential(r.ID))
	}
	for _, d := range due.Steps(m) {
		lines += fmt.Sprintln(d.Duty, ui.OrZero(d.Item).ID)
	}
	return lines
}

func TestRewording_ChangesNoProgress(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		for seed := range story.Repeats(11, 100) {
			random, b := rand.New(rand.NewPCG(seed, 2)), planConsentBoard(t, l)
			b.planMotion(1, "Open the window")
			b.makeConfidential(1 + random.IntN(4))
			b.actAtRandom(random, 4)
			before := progressOf(b.M())

			for _, it := range b.M().Items {
				renamed := it.NewItem
				renamed.Name += " 2021"
				b.record(meeting.ItemChanged{NewItem: renamed})
				wantSameText(t, progressOf(b.M()), before)
			}
			for _, p := range b.M().Plan() {
				now := []meeting.PlanRow{{Type: p.Type, Offer: "Truly " + p.Offer, Item: p.Item}}
				if b.M().RowOf(p) != (meeting.MotionRow{}) {
					b.record(b.M().EventsToReplaceRows([]meeting.PlanRow{p}, now, nil, b.Backend.NewID)...)
					wantSameText(t, progressOf(b.M()), before)
				}
			}
			for _, r := range b.M().Rounds {
				texts := []meeting.TextCorrection{{Was: r.AsMoved, Now: "Better " + string(r.ID)}}
				if b.M().Round(r.ID).AsMoved == r.AsMoved { // a repeated motion follows the first
					b.record(meeting.MotionCorrected{Round: r.ID, Texts: texts})
					wantSameText(t, progressOf(b.M()), before)
				}
			}
		}
	})
}

func TestConsent_TickedSubItemHasExactlyOneFate(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		for seed := range story.Repeats(22, 200) {
			b := planConsentBoard(t, l)
			b.actAtRandom(rand.New(rand.NewPCG(seed, 3)), 5)
			b.close()

			m, next := b.M(), copyOf(t, b.M())
			for _, it := range m.Items[2:4] {
				var approval *meeting.Round
				for _, r := range m.Rounds {
					if r.Carried() && strings.Contains(m.CoveredItemsClause(r), it.Name) {
						b.Assert(approval == nil, "seed %d: two votes cover %q", seed, it.Name)
						approval = r
					}
				}

				isSeparate := len(it.Spans) > 0 && (approval == nil || it.Spans[0].From.Before(approval.Ended))
				at := slices.IndexFunc(next.Items, func(n *meeting.Item) bool { return n.Name == it.Name })
				isLeft := it.State() == meeting.ItemPending && !m.WasTakenWithParent(it)
				isCarriedOver := isLeft && at >= 0 && next.SharesParentsVote(next.Items[at]) == m.SharesParentsVote(it)

				fates := []bool{approval != nil, isSeparate, it.Skipped, isCarriedOver}
				b.Assert(strings.Count(fmt.Sprint(fates), "true") == 1, "seed %d: %q has %v", seed, it.Name, fates)
			}
		}
	})
}

// secretMotions holds the ways in which a board can leave a motion with the given words unfinished
// under its second item.
var secretMotions = map[string]func(b board, words string){
	"postponed": func(b board, words string) {
		b.begin(1)
		b.record(meeting.RoundOpened{ID: "m", Question: words, Rule: new(meeting.MotionRule())},
			meeting.MotionLeft{Round: "m", State: meeting.PutOff})
	},
	"planned": func(b board, words string) { b.planMotion(1, words) },
	"submitted": func(b board, words string) {
		s := meeting.Submission{ID: "m", Question: words, Rule: meeting.MotionRule()}
		b.record(meeting.MotionSubmitted{Item: b.item(1).ID, Submission: s})
	},
}

func TestConfidentialMotion_NoWordingReachesNextMeeting(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		words, cases := lang.Text{"Cho thôi việc Zed Quorn", "To dismiss Zed Quorn"}[l], 0
		for _, way := range slices.Backward(slices.Sorted(maps.Keys(secretMotions))) {
			for _, order := range []string{"cns", "ncs", "nsc", "nccs", "ns", "csn"} { // correct, next, secret
				cases++
				isRequired := way == "postponed" && (order == "ncs" || order == "ns") && l == lang.English
				if !seeded.InSample(cases-1) && !isRequired {
					continue
				}

				b := planBoard(t, l, usualPeople, "1. Pond", "2. Staff")
				b.begin(0)
				secretMotions[way](b, words)
				b.close()
				for _, step := range order {
					switch r := b.M().Round("m"); {
					case step == 'c' && r != nil:
						texts := []meeting.TextCorrection{{Was: r.AsMoved, Now: r.AsMoved + " now"}}
						b.record(meeting.MotionCorrected{Round: r.ID, Texts: texts})
					case step == 's':
						b.makeConfidential(1)
					case step == 'n':
						isCopied := strings.Contains(agendaOf(b.scheduleNext()), "Quorn")
						b.Assert(isCopied != b.M().HasClosedSession(), "%s, %s: copied is %t", way, order, isCopied)
					}
				}

				next := b.openNext()
				agenda := agendaOf(next)
				b.Assert(!strings.Contains(agenda+textOf(next), "Quorn"), "%s, %s:\n%s", way, order, agenda)
			}
		}
	})
}

func TestConfidentialHeading_FormerMotionLeavesNextMeeting(t *testing.T) {
	t.Parallel()
	b := planBoard(t, lang.English, usualPeople, "1. Pond", "2. That Zed Quorn be dismissed")
	b.begin(0)
	b.close()
	b.Assert(strings.Contains(agendaOf(b.scheduleNext()), "Quorn"), "the motion was not carried over")

	b.makeConfidential(1)
	b.renameInForm(1, "Staff matter")
	next := b.openNext()
	b.Assert(!strings.Contains(agendaOf(next)+textOf(next), "Quorn"), "the agenda is\n%s", agendaOf(next))
}

func TestRewording_RecordVerifiesAndSignsAsShown(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		b := planConsentBoard(t, l)
		b.putConsent().enterResult("carried")
		b.editPerson(usualPeople.secretary, "Lý Quốc Tân")
		b.close()
		b.renameInForm(2, "Hall rent")

		b.GoTo(ui.MinutesScreen).Press("f8", "ctrl+y")
		signed := b.M()
		b.Assert(!signed.Signing.IsZero(), "the minutes are not signed")
		b.WantMinutes(itemsCovered[l] + "Hall rent; ")

		b.scheduleNext()
		wantSameText(t, textOf(b.M(), "minutes"), textOf(signed, "minutes"))
		for _, id := range b.MeetingIDs() {
			verified, err := archive.Verify(id, b.Backend.Records[id])
			b.Assert(err == nil && len(verified.Doubts) == 0, "the record does not verify: %v %v", err, verified.Doubts)
		}
	})
}
