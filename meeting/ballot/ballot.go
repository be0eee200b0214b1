package ballot

import (
	"iter"
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Type is a type of ballot paper under one voting rule. Its methods do not
// change their arguments.
type Type interface {
	// Form returns the content of the printed ballot paper and tally sheet.
	Form(p Printing) Form
	// Rules returns clauses for the minutes that say how the paper is marked
	// and when it is invalid.
	Rules(w Wording) []string

	// Choices returns every mark that a line can have on a paper with the given
	// number of lines, in the order in which documents list them.
	Choices(lines int) []Choice
	// Legend explains the abbreviations of the choices, without a full stop.
	Legend(l lang.Lang) lang.Text
	// Entry returns the keys and prompts for entering a paper.
	Entry() Entry
	// Complete returns the marks of p with any implied marks filled in. The
	// result is what is recorded.
	Complete(p tally.Paper) tally.Marks
	// Judge returns the reason why the completed paper p is invalid, or "" if
	// it is valid. The reason is p.Invalid or a key of [Definition.Reasons].
	Judge(p tally.Paper) string

	// Format returns the marks of p as the tellers read them out, such as
	// "1 2 5". It returns "" if there are none.
	Format(p tally.Paper) string
	// Summary describes the valid, completed paper p: "valid, 3 marked".
	Summary(l lang.Speaker, p tally.Paper) string
	// Contrast describes the marks of p for comparison with another reading of
	// the same paper. The other reading has no marks if a count lacks the paper.
	Contrast(l lang.Speaker, p, other tally.Paper) string

	// Totals returns the way in which the tellers' totals are typed.
	Totals() TotalsEntry
	// Count returns the verdict for the given papers. In the verdict,
	// [tally.NameResult.Agree] is the figure that ranks a line and sizes its bar.
	Count(v Vote, papers iter.Seq[tally.Paper]) (tally.Verdict, error)
	// CountTotals returns the verdict for the tellers' totals, or an error if
	// they do not add up.
	CountTotals(v Vote, t tally.Totals) (tally.Verdict, error)
	// Result returns the figures of v as a table. For a verdict without names it
	// returns the columns of a report that is filled in by hand.
	Result(w Wording, v tally.Verdict) Result
}

// Vote holds the facts about a vote that are known before it is counted.
type Vote struct {
	Subject string
	Heads   tally.Heads
	Names   []string // in ballot paper order
}

// Definition describes a type of ballot paper apart from any vote.
type Definition struct {
	// Paper is the name under which rules store the type. It must never change.
	// It is empty for the two types that are older than [tally.Rule.Paper].
	Paper tally.PaperType

	Name         lang.Text // completes "Voters mark" in the form for a voting rule
	Note         lang.Text // added to a summary of the rule; empty for the plain type
	AllowsNobody bool      // the paper can have a "none of these" line

	// Reasons describes each reason that [Type.Judge] can give.
	Reasons map[string]Reason

	// Matches reports whether the rule r asks for this type. [Register] provides
	// Matches and Set for a type that has a stored name.
	Matches func(r tally.Rule) bool
	// Set changes r so that Matches returns on.
	Set func(r *tally.Rule, on bool)
	// New returns the type under the rule r.
	New func(r tally.Rule) Type
}

// Reason describes why a ballot paper is invalid.
type Reason struct {
	Short lang.Text // for screens
	Full  lang.Text // for documents
}

// definitions lists the registered types. The first is the plain type, which
// applies if no other does.
var definitions = []*Definition{&boxesDefinition}

// Register adds a type of ballot paper and returns its definition. Call it only
// while a package is being initialised.
func Register(d Definition) *Definition {
	if d.Paper != "" {
		d.Matches = func(r tally.Rule) bool { return r.Paper == d.Paper }
		d.Set = func(r *tally.Rule, on bool) {
			r.Paper, r.Options = "", ""
			if on {
				r.Paper = d.Paper
			}
		}
	}
	definitions = append(definitions, &d)
	return &d
}

// Named returns the definition with the given stored name, or nil if there is
// none.
func Named(paper tally.PaperType) *Definition {
	for _, d := range definitions {
		if d.Paper == paper && paper != "" {
			return d
		}
	}
	return nil
}

// Definitions returns every type of ballot paper, the plain one first.
func Definitions() []*Definition { return slices.Clone(definitions) }

// Plain returns the type with boxes for and against each line. Motions and
// combined ballot papers can use no other.
func Plain() *Definition { return definitions[0] }

// IsPlain reports whether the rule r asks for the [Plain] type.
func IsPlain(r tally.Rule) bool { return DefinitionOf(r) == Plain() }

// DefinitionOf returns the definition of the type that the rule r asks for.
func DefinitionOf(r tally.Rule) *Definition {
	for _, d := range definitions[1:] {
		if d.Matches(r) {
			return d
		}
	}
	return Plain()
}

// Of returns the type of ballot paper that the rule r asks for.
func Of(r tally.Rule) Type { return DefinitionOf(r).New(r) }

// Apply returns the rule r changed to ask for the type d.
func (d *Definition) Apply(r tally.Rule) tally.Rule {
	if old := DefinitionOf(r); old != d {
		old.Set(&r, false)
		d.Set(&r, true)
	}
	return r
}

// DescribeReason returns the description of a reason from [Type.Judge]. It
// returns false for a reason that the tellers typed.
func DescribeReason(reason string) (Reason, bool) {
	for _, d := range definitions {
		if description, ok := d.Reasons[reason]; ok {
			return description, true
		}
	}
	return Reason{}, false
}
