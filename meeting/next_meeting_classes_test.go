package meeting_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
)

// A class says what the next meeting does with a fact. See [meeting.Inheritance.Copy].
type class string

const (
	standing   class = "standing"   // it has the fact
	unfinished class = "unfinished" // it has the fact until that is dealt with
	likely     class = "likely"     // it proposes the fact
	ofOneDay   class = "of one day" // it never has the fact
)

// eventClasses lists each type of event under the most lasting class of fact that it can record.
var eventClasses = map[class]string{
	standing: `created info-changed phrases-set house-style-set defaults-marked minutes-style-set minutes-edited
		letterhead-amended phrases-amended unit-added unit-changed unit-removed roster-taken membership-changed
		member-unlisted participation-set groups-set attendance-counted quorum-basis-set votes-weighted
		motion-rule-set method-chosen criteria-set heads-announced cluster-heads-named confidentiality-set
		officer-added officer-changed officer-moved officer-removed`,
	unfinished: `directive-given directive-changed directive-done directive-struck task-given follow-ups-carried
		mentions-carried carried-revised action-ticked pledge-given item-set-aside item-skipped item-noted
		elections-postponed postponement-removed vacancy-noted motion-left motion-submitted`,
	likely: `agenda-planned agenda-left-open item-inserted item-changed item-moved item-removed outline-set
		programme-set business-placed consent-planned title-added title-changed title-removed proposed-elections-removed
		verb-chosen classified seats-changed guest-added guest-changed guest-moved guest-removed next-date-set`,
	ofOneDay: `adjourned amended amendment-noted answer-given candidate-withdrew card-voted casting-vote-allowed
		casting-vote-given ceremony-prepared chair-passed chair-taken change-explained consensus-asked count-reopened
		decision-changed decision-made decision-struck difference-settled events-joined holder-marked
		holding-given holding-withdrawn interest-declared interested-counted item-begun item-finished
		levels-decided lot-drawn majority-changed minutes-signed motion-corrected motion-divided motion-ended
		motion-reworded movers-corrected next-round-chosen nominated nominated-all nominations-closed
		nominations-reopened nominee-changed nominee-position-set nominee-removed nominee-ruled nominee-seconder-set
		nominees-grouped nominees-ordered
		paper-handed paper-mended paper-recounted paper-sealed papers-issued pledge-signed
		pledge-struck poll-cards-updated poll-demanded poll-totalled recount-begun recount-ended redone
		registered registration-removed registration-ruled rest-calculated result-stated retimed
		reversal-moved revised round-declared round-opened round-settled round-voided scores-entered
		seat-declined seconding-noted signed-copy-kept signed-text-stored speech-added speech-begun
		address-marked pledge-witness-named
		speech-changed speech-ended speech-moved speech-noted speech-paused speech-queued speech-withdrawn
		stay-corrected substitute-named time-given totals-chosen totals-entered undone units-marked
		unopposed-declared vote-cast winners-dropped written-up`,
}

// fieldClasses lists the fields of Info and HouseStyle. The names in Addressee, Receiver and
// SignerLists are of one day.
var fieldClasses = map[class]string{
	standing: `Cluster City Superior Agency Symbol Receiver Addressee Proposal Authority Signatory Quorum Head Deputy
		Locale Form Council Submitter Address Masthead DatedMinutes MastheadText Signers SignerLists LegalBasis
		Decider Company PageHeader PageFooter Terms`,
	likely:   `Title Year SchoolYear Place Start Pledge`,
	ofOneDay: `Number ProposalNumber ProposalDate Signer Notice Attached Conclusions`,
}

func wantOneClassEach(t *testing.T, table map[class]string, names []string) {
	t.Helper()
	listed := map[string]int{}
	for _, words := range table {
		for name := range strings.FieldsSeq(words) {
			listed[name]++
			if !slices.Contains(names, name) {
				t.Errorf("%s has a class, but does not exist", name)
			}
		}
	}

	for _, name := range slices.Compact(names) {
		if listed[name] != 1 {
			t.Errorf("%s has %d classes; decide what the next meeting does with it", name, listed[name])
		}
	}
}

func TestCopy_ClassifiesEveryEvent(t *testing.T) {
	var names []string
	for _, kind := range meeting.Kinds() {
		name, _, _ := strings.Cut(kind, "/")
		names = append(names, name)
	}
	wantOneClassEach(t, eventClasses, names)
}

// details holds the fields that fieldClasses lists.
type details struct {
	meeting.Info
	meeting.HouseStyle
}

func TestCopy_ClassifiesEveryField(t *testing.T) {
	var names []string
	for _, fields := range []reflect.Type{reflect.TypeFor[meeting.Info](), reflect.TypeFor[meeting.HouseStyle]()} {
		for _, field := range reflect.VisibleFields(fields) {
			if !field.Anonymous {
				names = append(names, field.Name)
			}
		}
	}
	wantOneClassEach(t, fieldClasses, names)
}

func TestCopy_TreatsEachFieldByItsClass(t *testing.T) {
	last := heldBoard(t, 0)
	was := reflect.ValueOf(details{last.Info, last.HouseStyle})
	for route, next := range nextByEveryRoute(t, last) {
		now := reflect.ValueOf(details{next.Info, next.HouseStyle})
		for field := range strings.FieldsSeq(fieldClasses[standing]) {
			old, kept := was.FieldByName(field), now.FieldByName(field)
			if old.IsZero() || !reflect.DeepEqual(old.Interface(), kept.Interface()) {
				t.Errorf("%s: %s was %v, and is %v", route, field, old, kept)
			}
		}
		for field := range strings.FieldsSeq(fieldClasses[ofOneDay]) {
			if old, kept := was.FieldByName(field), now.FieldByName(field); old.IsZero() || !kept.IsZero() {
				t.Errorf("%s: %s was %v, and is %v", route, field, old, kept)
			}
		}
	}
}
