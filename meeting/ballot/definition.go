package ballot

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Definition holds what is the same in every vote that uses one type of ballot
// paper, such as its name and ready-made rules. Only Name, Paper and New are
// required.
type Definition struct {
	Name lang.Text // completes "Voters mark" in the form for a voting rule
	Note lang.Text // added to a summary of the rule; may be empty

	// Paper is the name under which rules store the type. It must never change.
	// It is empty for the two types that are older than [tally.Rule.Paper].
	Paper tally.PaperType
	// New returns the type under the rule r, which has passed Check.
	New func(r tally.Rule) Type
	// Check returns an error if the type cannot count under the rule r, for
	// example because of its options. The error is a sentence for the user.
	Check func(r tally.Rule) error

	// Presets returns the ready-made rules for a meeting in the language l. A
	// rule that is changed to this type gets the options of the first.
	Presets func(l lang.Lang) []Preset
	// Options lists the questions that the type adds to the form for a rule.
	Options []Option
	// Omits lists the usual questions that the form leaves out for this type.
	Omits []Question

	// Describe returns how the rule r decides, as clauses without a full stop. It
	// is set if the type does not simply elect those with most votes above a
	// threshold. Screens and documents then use its words, and [Result.Basis],
	// instead of their sentences about the majority and the votes needed. The
	// parameter "majority" is the threshold of r in words, such as "more than
	// half of the members". A quota of 0 may mean that the seats are not known.
	Describe func(w Wording, r tally.Rule, majority string) string

	// Reasons describes each reason that [Type.InvalidReason] can give.
	Reasons map[string]Reason

	AllowsNobody bool // the paper can have a "none of these" line
	// CountsNobody means that the type's count deals with that line itself; see
	// [Vote.Nobody]. Otherwise [tally.Verdict.OverLast] is applied to the verdict.
	CountsNobody bool
	Weighs       bool // the type can count under a weighted rule, with a paper of n votes as n papers
	NeedsPapers  bool // the result cannot be calculated from the tellers' totals
	HasStages    bool // the count has [Result.Stages], and a line's votes are those of the first

	// Matches reports whether the rule r asks for this type. Set changes r so that
	// the result of Matches equals its argument "on". [Register] provides both
	// functions for a type with a Paper.
	Matches func(r tally.Rule) bool
	Set     func(r *tally.Rule, on bool)
}

// Reason describes why a ballot paper is invalid.
type Reason struct {
	Short lang.Text // for screens
	Full  lang.Text // for documents
}

// Preset is a ready-made rule, which the user can edit after choosing it.
type Preset struct {
	Name   string
	Rule   tally.Rule // with a quota of 0, an election keeps its own seats
	Source string     // the text that prescribes the rule; may be empty
	// Proposal means that no regulation is known to prescribe the rule, so that
	// the meeting has to agree on it.
	Proposal bool
}

// Option describes a setting that is specific to one type of ballot paper. The
// form for a voting rule shows it as a question.
type Option struct {
	Label, Hint lang.Text
	Values      []OptionValue // the answers to choose from; nil if the answer is typed

	// Get returns the answer under the rule r: a typed text, or the Value of one
	// of the Values.
	Get func(r tally.Rule) string
	// Set stores a changed answer in r. Its error is a sentence for the user.
	// Options are set in order, and the rule is checked after the last.
	Set func(r *tally.Rule, answer string) error
	// Applies reports whether the option matters under the rule r, to which the
	// earlier options have been applied. If it is nil, the option always does.
	Applies func(r tally.Rule) bool
}

// OptionValue is one of the answers that an [Option] offers.
type OptionValue struct {
	Value string
	Name  lang.Text
}

// Question identifies one of the usual questions in the form for a voting rule.
type Question int

// The questions that a type can omit. Its Set function or its presets must leave
// the fields behind them with values that suit it.
const (
	AskSeats     Question = iota // Rule.Quota; an election's seats are then not carried over
	AskMajority                  // Rule.Base, Rule.Strict and Rule.Threshold
	AskMarkLimit                 // Rule.Marks
	AskBlank                     // Rule.Blank
	AskBoth                      // Rule.Both
	AskTies                      // the way of settling a tie
)

// ShowsQuestionInRuleForm reports whether the form that edits a voting rule
// shows the question q, such as the number of seats, for this type of ballot
// paper.
func (d *Definition) ShowsQuestionInRuleForm(q Question) bool { return !slices.Contains(d.Omits, q) }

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
	// The types without a name in the rule are the usual ones, and come first.
	at := slices.IndexFunc(definitions, func(other *Definition) bool { return other.Paper > d.Paper })
	if at < 0 {
		at = len(definitions)
	}
	definitions = slices.Insert(definitions, at, &d)
	return &d
}

// DefinitionNamed returns the type of ballot paper that voting rules store
// under the given name, such as "ranked". It returns nil if there is none.
func DefinitionNamed(paper tally.PaperType) *Definition {
	for _, d := range definitions {
		if d.Paper == paper && paper != "" {
			return d
		}
	}
	return nil
}

// Definitions returns every type of ballot paper, the plain one first.
func Definitions() []*Definition { return slices.Clone(definitions) }

// ordinaryPaperDefinition returns the definition of the ordinary ballot paper,
// which has a "for" box and an "against" box on each line. A vote on a motion
// must use this type. So must a paper that combines several votes.
func ordinaryPaperDefinition() *Definition { return definitions[0] }

// UsesOrdinaryBallotPaper reports whether the voting rule r uses the ordinary
// ballot paper, with boxes for and against.
func UsesOrdinaryBallotPaper(r tally.Rule) bool { return DefinitionOf(r) == ordinaryPaperDefinition() }

// DefinitionOf returns the definition of the type of ballot paper that the
// voting rule r uses.
func DefinitionOf(r tally.Rule) *Definition {
	for _, d := range definitions[1:] {
		if d.Matches(r) {
			return d
		}
	}
	return ordinaryPaperDefinition()
}

// TypeForRule returns the [Type] that prints, reads and counts ballot papers
// under the voting rule r.
func TypeForRule(r tally.Rule) Type { return DefinitionOf(r).New(r) }

// CheckRule returns an error if the voting rule r has settings that its type of
// ballot paper does not support. The error is a sentence for the user.
func CheckRule(r tally.Rule) error {
	if r.Weighted && !DefinitionOf(r).Weighs {
		return lang.Errorf(tally.ErrRule, lang.Text{
			"Loại phiếu này tính mỗi người một phiếu, không tính theo số phiếu biểu quyết. Hãy chọn tính theo người, hoặc chọn loại phiếu khác.",
			"This type of ballot paper counts one vote per person, and cannot be weighted. Count heads, or choose another type.",
		})
	}
	if check := DefinitionOf(r).Check; check != nil {
		return check(r)
	}
	return nil
}

// UsesMajority reports whether the voting rule r can be described with the
// usual sentences about a majority and the votes needed. It is false if the
// type of ballot paper has its own description; see [Definition.Describe].
func UsesMajority(r tally.Rule) bool { return DefinitionOf(r).Describe == nil }

// Presets returns the ready-made voting rules, such as "Instant run-off", for
// every type of ballot paper. Their names are in the language l.
func Presets(l lang.Lang) (presets []Preset) {
	for _, d := range definitions {
		if d.Presets != nil {
			presets = append(presets, d.Presets(l)...)
		}
	}
	return presets
}

// AllPresets returns the ready-made voting rules for every type of ballot
// paper, in every language.
func AllPresets() []Preset { return append(Presets(lang.Vietnamese), Presets(lang.English)...) }

// IsUnofficialPreset reports whether the voting rule r has the options of a
// ready-made rule that is not based on any official regulation.
func IsUnofficialPreset(r tally.Rule) bool {
	return r.Paper != "" && slices.ContainsFunc(AllPresets(),
		func(p Preset) bool { return p.Proposal && p.Rule.Paper == r.Paper && p.Rule.Options == r.Options })
}

// WithOrdinaryBallotPaper returns the voting rule r changed to use the ordinary
// ballot paper, with boxes for and against.
func WithOrdinaryBallotPaper(r tally.Rule) tally.Rule {
	DefinitionOf(r).Set(&r, false)
	return r
}

// ConvertRuleToThisBallotType returns a copy of the voting rule r, changed to
// use the ballot type d. It returns r unchanged if r already uses d.
//
// The copy takes its type-specific options from d's first predefined rule for
// the language l. That rule also supplies any settings that the user cannot
// edit for d. The required majority is always kept from r, in case the user
// switches back.
func (d *Definition) ConvertRuleToThisBallotType(l lang.Lang, r tally.Rule) tally.Rule {
	old := DefinitionOf(r)
	if old == d {
		return r
	}
	old.Set(&r, false)
	d.Set(&r, true)
	if d.Presets == nil {
		return r
	}
	preset := d.Presets(l)[0].Rule
	r.Options = preset.Options
	for _, q := range d.Omits {
		switch q {
		case AskSeats:
			r.Quota = preset.Quota
		case AskMajority: // the type ignores the majority, which is kept in case the user changes back
		case AskMarkLimit:
			r.Marks = preset.Marks
		case AskBlank:
			r.Blank = preset.Blank
		case AskBoth:
			r.Both = preset.Both
		case AskTies: // tally.Rule has no field for it
		}
	}
	return r
}

// LookUpInvalidPaperReason returns the description of a built-in reason why a
// ballot paper is invalid, as returned by [Type.InvalidReason]. It returns
// false for a reason that the tellers typed.
func LookUpInvalidPaperReason(reason string) (Reason, bool) {
	for _, d := range definitions {
		if description, ok := d.Reasons[reason]; ok {
			return description, true
		}
	}
	return Reason{}, false
}
