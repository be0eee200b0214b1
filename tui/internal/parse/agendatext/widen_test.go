package agendatext_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/tui/internal/parse/agendatext"
)

func TestDraft_ReachesOpeningAndClosing(t *testing.T) {
	wantRoles(t, map[string]string{
		"unnumbered ends": `
- |Agenda
1?|Call to order
1?|Visitors
1 |1. Pond survey
1 |2. Footbridge
1?|Members’ questions
1?|Next meeting
1?|Adjourn`,
		"sections that each count from 1": `
1?|CALL TO ORDER
1?|ROLL CALL
  |
1?|CONSENT ITEMS
t |These are taken together unless a member objects.
2 |1. Last minutes
t |   Recommendation: Approve them.
2 |2. Bank mandate
t |   Recommendation: Renew it.
  |
1 |ACTION ITEMS
2 |1. Footbridge
t |   Recommendation: Mend it.
2 |2. Car park
t |   Recommendation: Pave it.
  |
1?|ADJOURNMENT`,
		"name above the date": `
- |School Attendance Committee
- |9 March 2027 at 7pm
  |
1?|Call to order
1 |1. Pond survey
1 |2. Footbridge`,
		"name above the venue": `
- |Grand Opening Committee
- |Venue: Elm Hall
1 |1. Ribbon
1 |2. Band`,
		"caption of names": `
- |Apologies:
- |- Cy Marsh
1 |1. Pond survey
1 |2. Footbridge`,
	})
}

func TestDraft_TakesRestIfMostWouldBeLeftOut(t *testing.T) {
	wantRoles(t, map[string]string{
		"bullets above notes": `
1?|- Pond survey
1?|- Footbridge
1?|- Car park
2 |1. Bring a pen.
2 |2. Park behind the hall.`,
		"more notes than items": `
1 |1. Roof
1 |2. Adjournment
  |
- |Notes
-?|1. Proxies are allowed.
-?|2. Bring a pen.
-?|3. Park behind the hall.`,
	})
}

func TestAgenda_ReadsTextCopiedFromPDF(t *testing.T) {
	wantItems(t,
		"Agenda\nA.\n\nPond\n\nB.\n\nRoof\n\nC.\n\nFees", "A.|Pond||0; B.|Roof||0; C.|Fees||0")
	wantRoles(t, map[string]string{"page number": `
1 |1. Pond survey
1 |2. Footbridge
  |
t?|2
  |
1 |3. Car park
1 |4. Outing`})

	names := itemNames(read(t, "Agenda\nA. To approve the accounts for\n2026.\nB. Roof\nC. Fees"))
	if !slices.Contains(names, "Roof") {
		t.Errorf("a wrapped year took the next item: %q", names)
	}
}

func TestAgenda_TakesBulletsBelowHead(t *testing.T) {
	const head, when = "Kite Club\nAnnual General Meeting\n", "8 March 2027 at 7pm"
	for _, between := range []string{"\n", "\n\n", "\nThe Boat House\n\n"} {
		agenda, err := parse(head + when + between + "• Apologies\n• Roof\n• Outing")
		if err != nil || len(agenda.Items) != 3 || agenda.Details.When != when {
			t.Errorf("%q gives %+v, %v", between, agenda, err)
		}
	}

	names := itemNames(read(t, head+when+"\nRoof\n- Slates\n- Gutters\nOuting"))
	if !slices.Contains(names, "Roof") || !slices.Contains(names, "Outing") {
		t.Errorf("the bullets of one item displaced the others: %q", names)
	}
}

func itemNames(d *agendatext.Draft) (names []string) {
	agenda, _ := d.Agenda() // an agenda without items has an error
	for _, it := range agenda.Items {
		names = append(names, it.Name)
	}
	return names
}

// drawAgenda returns some opening lines, and at least three titles.
func drawAgenda(t *rapid.T) (head string, titles []string) {
	heads := []string{"", "Agenda\n", "Kite Club\nVenue: Elm Hall\n\n", "Board meeting\n9 March 2027 at 7pm\n\n"}
	topics := []string{
		"Apologies", "Pond survey", "FOOTBRIDGE", "Treasurer's report", "Opening hours", "Car park", "Next meeting",
	}
	return rapid.SampledFrom(heads).Draw(t, "head"),
		rapid.SliceOfNDistinct(rapid.SampledFrom(topics), 3, 6, rapid.ID).Draw(t, "titles")
}

func TestDraft_OpeningOrClosingRemovesNoItem(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		head, titles := drawAgenda(r)
		label := rapid.SampledFrom([]string{"%d. ", "%d) ", "Item %d: ", "## %d. "}).Draw(r, "label")
		below := rapid.SampledFrom([]string{"", "\n", "To hear the warden.\n", "  a) Cost\n  b) Dates\n"})
		list := ""
		for i, title := range titles {
			list += fmt.Sprintf(label, i+1) + title + "\n" + below.Draw(r, "below")
		}
		opening := rapid.SampledFrom([]string{"Call to order\n", "CALL TO ORDER\n\n", ""}).Draw(r, "opening")
		closing := rapid.SampledFrom([]string{"Adjournment", "\n**ADJOURNMENT**", ""}).Draw(r, "closing")

		text := head + opening + list + closing
		kept := itemNames(read(t, text))
		for _, name := range itemNames(read(t, head+list)) {
			at := slices.Index(kept, name)
			if at < 0 {
				r.Fatalf("%q is no item of\n%s", name, text)
			}
			kept = kept[at+1:]
		}
	})
}

func TestDraft_NumberedNotesDisplaceNoBullet(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		text, titles := drawAgenda(r)
		bullet := rapid.SampledFrom([]string{"- ", "• ", "* "}).Draw(r, "bullet")
		text += bullet + strings.Join(titles, "\n"+bullet)
		text += rapid.SampledFrom([]string{"\n", "\n\n", "\n\nNotes\n", "\nNOTES:\n"}).Draw(r, "caption")
		text += "1. A member may appoint a proxy.\n2. Park behind the hall."

		names := itemNames(read(t, text))
		for _, title := range titles {
			if !slices.Contains(names, title) {
				r.Fatalf("%q is no item of\n%s", title, text)
			}
		}
	})
}
