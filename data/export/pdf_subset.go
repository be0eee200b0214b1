package export

import (
	"hash"
	"strings"

	"thuky/meeting/lazy"
)

// The name of a font subset must be six capital letters, a plus sign and the
// font's name, as in "ABCDEF+LiberationSerif" (ISO 32000-1, 9.6.4 and 9.9.2).
// Otherwise viewers and printers that cache fonts by name confuse the subsets
// of different files. fpdf has no option for this, so its font names are
// replaced in the finished file. Each new name has the same length as the old
// one, so no offsets change.

// fpdfFontName matches a font name that fpdf writes: its own prefix, then the
// family.
var fpdfFontName = lazy.Regexp(`/utf8of-[a-z-]+`)

// fpdfFamily returns the family name under which f is registered with fpdf,
// which requires lower case.
func (f *pdfFace) fpdfFamily() string { return "of-" + strings.ToLower(f.name) }

// subsetName returns the name under which a PDF embeds a subset of the font f.
// Such a name starts with six letters, which it derives from textHash, the hash
// of all the text drawn in that font.
func subsetName(f *pdfFace, textHash uint64) string {
	const letters = 26
	var tag [6]byte
	for i := range tag {
		tag[i], textHash = 'A'+byte(textHash%letters), textHash/letters
	}
	return string(tag[:]) + "+" + f.name
}

// withSubsetNames renames the given fonts in a PDF that fpdf produced, so that
// their names mark them as subsets. It leaves other names unchanged.
func withSubsetNames(file []byte, used map[*pdfFace]hash.Hash64) []byte {
	names := map[string][]byte{}
	for f, textHash := range used {
		names["/utf8"+f.fpdfFamily()] = []byte("/" + subsetName(f, textHash.Sum64()))
	}
	return fpdfFontName().ReplaceAllFunc(file, func(name []byte) []byte {
		if part, known := names[string(name)]; known {
			return part
		}
		return name
	})
}
