package export

import (
	"hash"
	"strings"

	"thuky/meeting/lazy"
)

// A font of which a PDF has but a part is named so: six capitals of its own, a plus sign and its name (ISO 32000-1,
// 9.6.4 and 9.9.2: "ABCDEF+LiberationSerif"). Readers and printers that keep fonts by name would otherwise take the part
// of one file for that of another. fpdf has its own names and no option for it; they are exchanged in what it has written,
// each for one of the same length, so that no offset in the file changes.

// fpdfName is what fpdf calls a font: its own prefix, and the family.
var fpdfName = lazy.Regexp(`/utf8of-[a-z-]+`)

// family names a face for fpdf, which takes it in small letters.
func (f *pdfFace) family() string { return "of-" + strings.ToLower(f.name) }

// partName names the part of a face that shows text of that hash: of what is shown in it, all one after the other.
func partName(f *pdfFace, text uint64) string {
	const letters = 26
	var tag [6]byte
	for i := range tag {
		tag[i], text = 'A'+byte(text%letters), text/letters
	}
	return string(tag[:]) + "+" + f.name
}

// withPartNames is a PDF of fpdf with the fonts in it by the names of their parts. A name that is none of its fonts' stays.
func withPartNames(file []byte, used map[*pdfFace]hash.Hash64) []byte {
	names := map[string][]byte{}
	for f, text := range used {
		names["/utf8"+f.family()] = []byte("/" + partName(f, text.Sum64()))
	}
	return fpdfName().ReplaceAllFunc(file, func(name []byte) []byte {
		if part, known := names[string(name)]; known {
			return part
		}
		return name
	})
}
