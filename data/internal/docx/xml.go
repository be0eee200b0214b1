package docx

import (
	"encoding/xml"
	"errors"
	"io"
	"iter"
	"strconv"
	"strings"
)

// Limits of all the XML that is read. A few bytes can describe an element, so
// MaxUnpacked alone bounds neither the memory nor the stack.
const (
	maxElements = 2_000_000
	maxDepth    = 500
)

// A scanner streams XML. It ignores namespaces, which differ between the strict
// and transitional forms of the standard. After its first error it reads nothing.
type scanner struct {
	in       *xml.Decoder
	depth    int // number of open elements
	elements int
	err      error
	control  contentControl // the innermost open one
}

// A contentControl is a part of a form (w:sdt), such as a box for text or a date.
type contentControl struct {
	isEmpty     bool // it shows its placeholder
	isTemporary bool // typing removes it; templates use this for text that may stay
}

func (s *scanner) start(in io.Reader) { s.in, s.depth = xml.NewDecoder(in), 0 }

// recordFirstError records err, unless it is nil or an error is already recorded.
func (s *scanner) recordFirstError(err error) {
	switch {
	case err == nil || s.err != nil:
	case errors.Is(err, ErrTooLarge):
		s.err = err
	default:
		s.err = errors.Join(ErrDamaged, err)
	}
}

// countTowardsElementLimit adds n to the number of XML elements read. It
// records ErrTooComplex if there are too many or they nest too deeply.
//
// One element can expand to many table cells or bytes, so callers count those
// towards the limit too.
func (s *scanner) countTowardsElementLimit(n int) {
	s.elements += n
	if s.elements > maxElements || s.depth > maxDepth {
		s.recordFirstError(ErrTooComplex)
	}
}

// nextToken returns the next XML token. It returns nil at the end of the input,
// after an error, or once the element at the given depth has been closed.
func (s *scanner) nextToken(depth int) xml.Token {
	if s.err != nil || s.depth < depth {
		return nil
	}
	token, err := s.in.Token()
	if !errors.Is(err, io.EOF) { // the end of an open element is another error
		s.recordFirstError(err)
	}
	switch token.(type) {
	case xml.StartElement:
		s.depth++
		s.countTowardsElementLimit(1)
	case xml.EndElement:
		s.depth--
	}
	return token
}

// children returns an iterator over the children of the current XML element.
// Each child becomes the current element in turn. The iterator skips any
// content of a child that the caller does not read.
func (s *scanner) children() iter.Seq[*element] {
	return func(yield func(*element) bool) {
		depth := s.depth
		for token := s.nextToken(depth); token != nil; token = s.nextToken(depth) {
			start, ok := token.(xml.StartElement)
			if ok && s.depth == depth+1 && !yield(&element{name: start.Name.Local, attrs: start.Attr}) {
				return
			}
		}
	}
}

// walk calls visit for each child of the current XML element. To have walk
// descend into the child, visit must return true and leave the child's content
// unread. Word may store alternative versions of the same content (Choice and
// Fallback elements). walk visits only one version.
func (s *scanner) walk(visit func(*element) bool) {
	chosen := false
	for e := range s.children() {
		depth := s.depth
		switch e.name {
		case "Choice", "Fallback":
			// The wp namespaces are those of shapes and text boxes.
			if !chosen && (e.name == "Fallback" || strings.HasPrefix(e.attr("Requires"), "wp")) {
				chosen = true
				s.walk(visit)
			}
		case "sdt":
			outer := s.control
			s.control = contentControl{}
			s.walk(visit)
			s.control = outer
		case "sdtPr":
			s.readDescendants(e)
			s.control.isEmpty = e.child("showingPlcHdr").isPropertyEnabled()
			s.control.isTemporary = e.child("temporary").isPropertyEnabled()
		default:
			if visit(e) && s.depth == depth {
				s.walk(visit)
			}
		}
	}
}

// readText reads the rest of the current element and returns its text.
func (s *scanner) readText() string {
	var text strings.Builder
	depth := s.depth
	for token := s.nextToken(depth); token != nil; token = s.nextToken(depth) {
		if data, ok := token.(xml.CharData); ok {
			text.Write(data)
		}
	}
	return text.String()
}

// readDescendants reads all elements nested in e, which must be the scanner's current XML
// element, into e. It returns e.
func (s *scanner) readDescendants(e *element) *element {
	for child := range s.children() {
		e.children = append(e.children, s.readDescendants(child))
	}
	return e
}

// An element is an XML element without its text. The methods treat nil as an
// element that is absent.
type element struct {
	name     string
	attrs    []xml.Attr
	children []*element // set by scanner.readDescendants
}

// child returns the first child with the given name, or nil.
func (e *element) child(name string) *element {
	if e != nil {
		for _, child := range e.children {
			if child.name == name {
				return child
			}
		}
	}
	return nil
}

// attr returns the value of an attribute, or "" if it is absent.
func (e *element) attr(name string) string {
	if e != nil {
		for _, a := range e.attrs {
			if a.Name.Local == name {
				return a.Value
			}
		}
	}
	return ""
}

// childValue returns the "val" attribute of the named child element, or "" if either
// is absent.
func (e *element) childValue(name string) string { return e.child(name).attr("val") }

// isPropertyEnabled reports whether a boolean property element, such as w:b for bold, is
// present and not set to "0", "false" or "off".
func (e *element) isPropertyEnabled() bool { return e != nil && !isFalseValue(e.attr("val")) }

func isFalseValue(value string) bool { return value == "0" || value == "false" || value == "off" }

// parseClampedInt parses the integer s and limits it to the range from low to
// high. Text that is not an integer is treated as 0.
func parseClampedInt(s string, low, high int) int {
	n, _ := strconv.Atoi(s)
	return min(max(n, low), high)
}
