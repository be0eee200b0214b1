package typeface

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"

	"codeberg.org/go-fonts/dejavu/dejavusans"
	"github.com/go-text/typesetting/font"
	"github.com/go-text/typesetting/font/opentype"
	ottables "github.com/go-text/typesetting/font/opentype/tables"
	"github.com/go-text/typesetting/harfbuzz"

	"thuky/data/regular"
)

// SystemDirs returns the folders in which this system installs fonts.
func SystemDirs() []string {
	var dirs []string
	add := func(variable, folder string) {
		if base := os.Getenv(variable); base != "" {
			dirs = append(dirs, filepath.Join(base, folder))
		}
	}
	switch runtime.GOOS {
	case "windows":
		add("SystemRoot", "Fonts")
		add("LOCALAPPDATA", "Microsoft/Windows/Fonts")
	case "darwin":
		dirs = []string{"/System/Library/Fonts", "/Library/Fonts"}
		add("HOME", "Library/Fonts")
	default:
		dirs = []string{"/usr/share/fonts", "/usr/local/share/fonts"}
		add("HOME", ".local/share/fonts")
		add("HOME", ".fonts")
	}
	return dirs
}

// preferredFonts lists the lower-case prefixes of the font files to try first.
// Without it, a decorative font could win because of its place in the alphabet.
var preferredFonts = []string{
	// Windows
	"seguisym.", "simsun.", "msyh.", "msjh.", "malgun.", "yugothr.", "leelawui.", "tahoma.", "nirmala.", "segoeui.",
	// macOS
	"songti.", "hiragino", "applesdgothicneo.", "thonburi.", "apple symbols.",
	// Linux
	"notoserif", "notosans",
}

// maxFontBytes limits the total size of the font files that one export loads.
// A loaded font takes several times its file's size in memory.
const maxFontBytes = 96 << 20

// A FontSet holds the fallback fonts for characters that a PDF's main font
// lacks. They are DejaVu Sans, which is built in, and then the fonts in a list
// of folders. It reads a font only when the fonts before it lack a character.
// It is not safe for concurrent use.
type FontSet struct {
	dirs        []string // folders that have not been searched for fonts yet
	fonts       []*fallbackFont
	loadedBytes int64
	byCluster   map[string]*fallbackFont // results of cachedFontFor
	glyphs      map[glyphKey]*ClusterGlyph
	buffer      *harfbuzz.Buffer // reused by shapeText
}

// A fallbackFont is a font file that is read in two steps: first its character
// map, and then, if it has a wanted character, its outlines.
type fallbackFont struct {
	path     string // empty for the built-in font
	cmap     font.Cmap
	shaper   *harfbuzz.Font // nil until the outlines are loaded
	unusable bool
}

// NewFontSet returns the built-in fallback font, followed by the fonts in dirs.
func NewFontSet(dirs ...string) *FontSet {
	return &FontSet{
		dirs: dirs, fonts: []*fallbackFont{{}},
		byCluster: map[string]*fallbackFont{}, glyphs: map[glyphKey]*ClusterGlyph{},
	}
}

// builtInFallback returns DejaVu Sans, which it parses once.
var builtInFallback = sync.OnceValue(func() *font.Font {
	face, err := font.ParseTTF(bytes.NewReader(dejavusans.TTF))
	if err != nil {
		panic("the built-in fallback font does not parse: " + err.Error())
	}
	return face.Font
})

// cachedFontFor returns the first fallback font that can print a character with
// its marks, or nil if there is none.
func (fonts *FontSet) cachedFontFor(cluster string) *fallbackFont {
	found, known := fonts.byCluster[cluster]
	if !known && mayUseFallback(cluster) {
		found = fonts.searchFontFor(cluster)
		fonts.byCluster[cluster] = found
	}
	return found
}

func (fonts *FontSet) searchFontFor(cluster string) *fallbackFont {
	script := scriptOf(cluster)
	for i := 0; i < len(fonts.fonts); i++ {
		if f := fonts.fonts[i]; fonts.loadIfCovers(f, cluster) && fonts.shapeText(f, cluster, script) != nil {
			return f
		}
		if i == len(fonts.fonts)-1 {
			fonts.fonts, fonts.dirs = append(fonts.fonts, listFonts(fonts.dirs)...), nil
		}
	}
	return nil
}

// loadIfCovers reports whether the font f has every visible character of the
// given text, and loads f if it does.
func (fonts *FontSet) loadIfCovers(f *fallbackFont, cluster string) (ok bool) {
	defer f.disableOnPanic()
	if f.cmap == nil && !f.unusable {
		f.unusable = !f.readCmap()
	}
	if f.unusable {
		return false
	}
	for _, r := range cluster {
		if _, has := f.cmap.Lookup(r); !has && !harfbuzz.IsDefaultIgnorable(r) {
			return false
		}
	}
	if f.shaper == nil {
		f.unusable = !fonts.loadFont(f)
	}
	return !f.unusable
}

// disableOnPanic recovers from a panic in the font library and marks f as
// unusable, so that a damaged font cannot stop an export. It must be deferred.
func (f *fallbackFont) disableOnPanic() {
	if recover() != nil {
		f.unusable = true
	}
}

// readCmap reads the character map of f and reports whether it succeeded.
func (f *fallbackFont) readCmap() bool {
	if f.path == "" {
		parsed := builtInFallback()
		f.cmap, f.shaper = parsed.Cmap, harfbuzz.NewFont(font.NewFace(parsed))
		return true
	}
	return withRegularFace(f.path, func(face *opentype.Loader, _ int64) bool {
		raw, err := face.RawTable(opentype.MustNewTag("cmap"))
		if err != nil {
			return false
		}
		table, _, err := ottables.ParseCmap(raw)
		if err != nil {
			return false
		}
		f.cmap, _, err = font.ProcessCmap(table, ottables.FPNone)
		return err == nil
	})
}

// loadFont reads the outlines and shaping rules of f and reports whether it succeeded.
func (fonts *FontSet) loadFont(f *fallbackFont) bool {
	return withRegularFace(f.path, func(face *opentype.Loader, fileSize int64) bool {
		if fonts.loadedBytes+fileSize > maxFontBytes {
			return false
		}
		parsed, err := font.NewFont(face)
		if err != nil {
			return false
		}
		fonts.loadedBytes += fileSize
		f.shaper = harfbuzz.NewFont(font.NewFace(parsed))
		return true
	})
}

// withRegularFace opens a font file, calls the given function with its first
// upright face of normal weight, and returns that function's result. It returns
// false if the file cannot be read or has no such face that can be embedded.
func withRegularFace(path string, use func(face *opentype.Loader, fileSize int64) bool) bool {
	file, err := regular.Open(path)
	if err != nil {
		return false
	}
	defer func() { _ = file.Close() }()
	info, err := file.Stat()
	if err != nil {
		return false
	}
	faces, err := opentype.NewLoaders(file)
	if err != nil {
		return false
	}
	for _, face := range faces {
		description, _ := font.Describe(face, nil)
		weight, upright := description.Aspect.Weight, description.Aspect.Style == font.StyleNormal
		if upright && weight >= font.WeightLight && weight <= font.WeightMedium && isEmbeddableFont(face) {
			return use(face, info.Size())
		}
	}
	return false
}

// isEmbeddableFont reports whether a font can be embedded in a PDF. It must
// have outlines, and its licence flags (fsType in the OS/2 table) must allow a
// document to include some of them.
func isEmbeddableFont(face *opentype.Loader) bool {
	const usageMask, restricted, noSubsetting, bitmapsOnly = 0x000e, 0x0002, 0x0100, 0x0200
	has := func(table string) bool { return face.HasTable(opentype.MustNewTag(table)) }
	if !has("glyf") && !has("CFF ") && !has("CFF2") {
		return false
	}
	os2, err := face.RawTable(opentype.MustNewTag("OS/2"))
	if err != nil || len(os2) < 10 {
		return !has("OS/2") // the table is optional on macOS
	}
	flags := binary.BigEndian.Uint16(os2[8:])
	return flags&usageMask != restricted && flags&(noSubsetting|bitmapsOnly) == 0
}

// listFonts returns the font files in and below dirs, the preferred ones first.
// It skips folders that cannot be read.
func listFonts(dirs []string) []*fallbackFont {
	var fonts []*fallbackFont
	for _, dir := range dirs {
		_ = fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
			if err == nil && !entry.IsDir() && isFontFile(entry.Name()) {
				fonts = append(fonts, &fallbackFont{path: filepath.Join(dir, path)})
			}
			return nil
		})
	}
	slices.SortStableFunc(fonts, func(a, b *fallbackFont) int {
		return cmp.Compare(a.preferenceRank(), b.preferenceRank())
	})
	return fonts
}

func isFontFile(name string) bool {
	name = strings.ToLower(name)
	// The Last Resort font of macOS has a box for every character.
	return slices.Contains([]string{".ttf", ".ttc", ".otf", ".otc"}, filepath.Ext(name)) &&
		!strings.HasPrefix(name, "lastresort")
}

// preferenceRank returns the index of f in preferredFonts, or
// len(preferredFonts) if it is not listed.
func (f *fallbackFont) preferenceRank() int {
	name := strings.ToLower(filepath.Base(f.path))
	for i, prefix := range preferredFonts {
		if strings.HasPrefix(name, prefix) {
			return i
		}
	}
	return len(preferredFonts)
}
