package typeface

// FontCount returns the number of fonts that have been listed so far.
func (fonts *FontSet) FontCount() int { return len(fonts.fonts) }

// PathFor returns the file of the font that prints cluster, or "" if there is none.
func (fonts *FontSet) PathFor(cluster string) string {
	if f := fonts.cachedFontFor(cluster); f != nil {
		return f.path
	}
	return ""
}
