package dialog

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
)

// shortest is how many letters must be typed before a name is offered.
const shortest = 2

// offers are the names that may be meant in a field, ready to be searched with every letter.
type offers struct {
	known    []string
	members  int             // of known, the first
	persons  bool            // so these are: one answers to a part of the name, also with a capital
	who      bool            // a person is asked for: a new one is typed with capitals
	several  bool            // names may stand in the field, one behind the other
	searched func() []string // known, as name.Search gives them: once there is something to be found
	typed    string          // what was searched last
	found    meaning         // what that gave
	told     string          // of what was typed it has been said what speaks against it
	kept     string          // what Enter has kept all the same
}

// meaning is what a text comes to where names are known.
type meaning struct {
	full  string   // the text with the name that it means, or with the nearest of them; empty where nobody is known
	sure  bool     // only one can be meant
	which error    // several can be: it is asked which
	none  []string // of the names that were typed those that are nobody's
}

func newOffers(f Field) *offers {
	known := f.Known
	searched := searchedOnce(len(known), func(i int) string { return known[i] })
	return &offers{
		known: known, members: f.Units, persons: f.Persons, several: f.Several, who: f.Who, searched: searched,
	}
}

// searchedOnce gives n names as name.Search does, made when they are first asked for: of thousands only where somebody types.
func searchedOnce(n int, of func(int) string) func() []string {
	return sync.OnceValue(func() []string {
		searched := make([]string, n)
		for i := range searched {
			searched[i] = name.Search(of(i))
		}
		return searched
	})
}

// of tells who is meant by what was typed, with or without its diacritics.
func (o *offers) of(typed string) meaning {
	if typed != o.typed {
		o.typed = typed
		if o.several && (between().MatchString(typed) || o.parted(typed) != typed) {
			o.found = o.each(typed)
		} else {
			o.found = o.one(typed)
		}
	}
	return o.found
}

// one tells it of a single name. Members come before others who are known.
func (o *offers) one(typed string) meaning {
	nobody := meaning{none: []string{typed}}
	if utf8.RuneCountInString(typed) < shortest && !slices.Contains(o.known, typed) {
		return nobody
	}
	who := name.Meant(o.known, o.searched(), typed)
	isMember := func(i int) bool { return i < o.members }
	if slices.ContainsFunc(who, isMember) {
		who = slices.DeleteFunc(slices.Clone(who), func(i int) bool { return !isMember(i) })
	}
	if len(who) == 0 {
		return nobody
	}
	m := meaning{full: o.known[who[0]]}
	switch {
	case len(who) == 1 && name.Equal(m.full, typed):
		m.sure = true
	case o.members == 0: // somebody new may be named
		m.sure = len(who) == 1 && (o.searched()[who[0]] == name.Search(typed) || o.who && partOf(typed, o.searched()[who[0]]))
	case len(who) > 1:
		m.which = &meeting.Refusal{Why: text.ErrSeveral, Details: []any{typed, len(who)}}
	default:
		m.sure = o.persons || !isMember(who[0]) || !givenName(typed)
	}
	return m
}

// partOf reports whether some whole words of a name were typed, in small letters.
func partOf(typed, searched string) bool {
	return typed == strings.ToLower(typed) && strings.Contains(" "+searched+" ", " "+name.Search(typed)+" ")
}

// between parts names that stand one behind the other.
var between = lazy.Regexp(`(?i)\s*[,;]\s*|\s+(?:và|and|&)\s+`)

// parted puts a comma between known names that the keys have run together.
func (o *offers) parted(typed string) string {
	whole := func(s string) bool { return slices.Contains(o.searched(), name.Search(s)) }
	if whole(typed) {
		return typed
	}
	for at, first := range typed {
		head, rest := typed[:at], strings.TrimSpace(typed[at:])
		if head == "" || rest == "" || !whole(head) {
			continue
		}
		glued := unicode.IsUpper(first) && !strings.HasSuffix(head, " ")
		if parted := o.parted(rest); parted != rest || whole(rest) || glued && o.one(rest).sure {
			return strings.TrimSpace(head) + ", " + parted
		}
	}
	return typed
}

// each tells it of several names: those that are sure are taken, the others stay as they were typed.
func (o *offers) each(typed string) (all meaning) {
	from := 0
	for gaps := append(between().FindAllStringIndex(typed, -1), []int{len(typed), len(typed)}); len(gaps) > 0; {
		end := 0
		for i, gap := range gaps { // a name may have such words itself
			called := typed[from:gap[0]]
			if m := o.one(called); m.sure && between().MatchString(m.full) && strings.Contains(name.Search(m.full), name.Search(called)) {
				end = i
			}
		}
		gap, called := gaps[end], typed[from:gaps[end][0]]
		m := o.one(called)
		if parted := o.parted(called); parted != called {
			m = o.each(parted)
		}
		if all.which == nil {
			all.which = m.which
		}
		all.none = append(all.none, m.none...)
		if m.sure {
			called, all.sure = m.full, true
		}
		all.full += called + typed[gap[0]:gap[1]]
		from, gaps = gap[1], gaps[end+1:]
	}
	return all
}

// givenName reports whether a text may be what somebody is called: one word with a capital.
func givenName(s string) bool {
	first, _ := utf8.DecodeRuneInString(s)
	return unicode.IsUpper(first) && !strings.Contains(s, " ")
}

// offered is the name that Right would complete in the field with the focus: the cursor stands at the end of its line.
func (fm *Form) offered() string {
	in, known := fm.inputs[fm.focus], fm.offers[fm.focus]
	if in == nil || known == nil || fm.fresh {
		return ""
	}
	now := in.now()
	line := now.line()
	if now.col < len([]rune(line)) {
		return ""
	}
	typed := name.Normalize(line)
	if full := known.of(typed).full; full != typed {
		return full
	}
	return ""
}

// meant reports whether the name offered is taken without a key of its own, once the field is left.
func (fm *Form) meant() bool {
	return fm.offered() != "" && fm.offers[fm.focus].found.sure && fm.values()[fm.focus] != fm.fields[fm.focus].Value
}

// asks says what speaks against the name in a field, before that is confirmed or saved, until Enter has kept it all the same.
func (fm *Form) asks(at int, key string) bool {
	known := fm.offers[at]
	if known == nil || fm.fields[at].Unasked || fm.values()[at] == fm.fields[at].Value {
		return false
	}
	if at == fm.focus {
		fm.settle()
	}
	typed := name.Normalize(fm.inputs[at].now().line())
	if typed == "" || typed == known.kept {
		return false
	}
	why := fm.doubt(at, typed)
	if why == nil {
		return false
	}
	if key == "enter" && known.told == typed && !errors.Is(why, text.ErrLetters) {
		known.kept = typed
		return false
	}
	if at != fm.focus {
		fm.to(at)
	}
	known.told, fm.why, fm.fresh, fm.asked = typed, fault{said: fm.explain(why)}, false, true
	return true
}

// unclear asks about the first name that nobody has kept.
func (fm *Form) unclear() bool {
	fm.settle()
	for at := range fm.fields {
		if fm.asks(at, "ctrl+s") {
			return true
		}
	}
	return false
}

// doubt is what speaks against a name: several may be meant; it is a slip for another, which is offered; it has no letters; or, where the
// field has doubts, nobody is called so, or what it has against whoever is meant.
func (fm *Form) doubt(at int, typed string) error {
	known, fd := fm.offers[at], fm.fields[at]
	is := known.of(typed)
	if is.which != nil || !fd.Who {
		return is.which
	}
	if fd.Within != nil && slices.ContainsFunc(known.known, func(s string) bool { return name.Equal(s, fd.Within(typed)) }) {
		return nil
	}
	for _, called := range is.none {
		if !strings.ContainsFunc(called, unicode.IsLetter) {
			return &meeting.Refusal{Why: text.ErrLetters, Details: []any{called}}
		}
		near := known.nearly(called)
		if near == "" && fd.Doubt == nil {
			continue
		}
		if near != "" {
			known.found.full, known.found.sure = strings.Replace(cmp.Or(is.full, typed), called, near, 1), false
		}
		return &meeting.Refusal{Why: text.ErrNoMember, Details: []any{called}}
	}
	switch {
	case fd.Doubt == nil:
		return nil
	case is.sure:
		return fd.Doubt(is.full)
	}
	return &meeting.Refusal{Why: text.ErrNoMember, Details: []any{typed}}
}

// nearly is the known name of which this is a slip, if it is one.
func (o *offers) nearly(typed string) string {
	query := name.Search(typed)
	if at := slices.IndexFunc(o.searched(), func(known string) bool { return name.Slipped(known, query) }); at >= 0 {
		return o.known[at]
	}
	return ""
}

// complete takes the name offered.
func (fm *Form) complete() {
	in, full := fm.inputs[fm.focus], fm.offered()
	fm.past[fm.focus].before(in.now(), nil)
	in.restore(in.now().with(full))
	fm.follow()
}

// settle takes the name that is meant, before the field is left.
func (fm *Form) settle() {
	if fm.meant() {
		fm.complete()
	}
}
