package editorpane

import (
	"maps"
	"slices"

	"thuky/meeting/name"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// reasonToCome stands for the reason that the secretary gives after the preview.
const reasonToCome = "[…]"

// A planner makes the plans of one replacement, for different ticks.
type planner struct {
	c *ui.Snapshot
	replacement
	buffer *editor.Buffer // has the saved minutes; it is not the editor's, because planning runs in the background
}

// newPlanner returns a planner for r, with a buffer of its own.
func newPlanner(c *ui.Snapshot, r replacement) planner {
	e := New(nil, nil)
	e.loadBuffer(c)
	return planner{c, r, e.buffer}
}

// plan returns the plan for the changes that are ticked. reason explains any change to the names
// in a declared result.
func (x planner) plan(reason string, isTicked func(change) bool) *plan {
	p := x.planSources(reason, isTicked)
	p.replaceInOwnText()
	return p
}

// planSources is like plan, but leaves the secretary's own text as it is.
func (x planner) planSources(reason string, isTicked func(change) bool) *plan {
	p := &plan{c: x.c, buffer: x.buffer, after: x.c.Meeting.AsOf(x.c.Meeting.Head().Seq)}
	p.chooser = chooser{
		replacement: x.replacement, find: x.query.Finder(), isTicked: isTicked, offerAt: map[change]int{},
	}

	p.replaceNames(reason)
	p.replaceInMotions()
	p.replaceInWaitingMotions()
	p.replaceInDetails()
	p.replaceInHouseStyle()
	return p
}

// planAllowedChanges returns the plan that makes and offers every change that the meeting allows.
// refusal explains one of the others.
func (x planner) planAllowedChanges() (_ *plan, refusal error) {
	p := x.plan(reasonToCome, func(change) bool { return true })
	if p.err == nil {
		return p, nil
	}

	refused := x.takenNames(p.offers)
	others := slices.DeleteFunc(slices.Clone(p.offers), func(o offer) bool {
		return refused[o.change] || o.group == text.ReplaceOwnText
	})
	maps.Copy(refused, x.refusedChanges(others))

	allowed := x.plan(reasonToCome, func(c change) bool { return !refused[c] })
	allowed.offers = slices.DeleteFunc(allowed.offers, func(o offer) bool { return refused[o.change] })
	return allowed, p.err
}

// takenNames returns the offers that would give a member the name of another. One surname in place of another
// causes dozens, which refusedChanges would be slow to find.
func (x planner) takenNames(offers []offer) map[change]bool {
	newNames := map[string]string{}
	for _, o := range offers {
		if o.group == text.ReplaceNames {
			newNames[o.was] = name.NormalizeText(o.effects[0].now)
		}
	}

	taken := map[change]bool{}
	for _, u := range x.c.Meeting.Units {
		renamed := u.NewUnit
		renamed.Name = newNames[u.Name]
		if renamed.Name != "" && x.c.Meeting.CheckMemberName(renamed) != nil {
			taken[change{text.ReplaceNames, u.Name}] = true
		}
	}
	return taken
}

// refusedChanges returns the offers that the meeting would refuse even alone. A common name has hundreds of
// offers, few of which are refused, so it tries all of them, and then half of them at a time.
func (x planner) refusedChanges(offers []offer) map[change]bool {
	ticked := map[change]bool{}
	for _, o := range offers {
		ticked[o.change] = true
	}

	switch {
	case len(offers) == 0 || x.planSources(reasonToCome, func(c change) bool { return ticked[c] }).err == nil:
		return nil
	case len(offers) == 1:
		return ticked
	}

	refused := map[change]bool{}
	for half := range slices.Chunk(offers, (len(offers)+1)/2) {
		maps.Copy(refused, x.refusedChanges(half))
	}
	return refused
}
