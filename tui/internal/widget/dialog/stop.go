package dialog

// IsStop reports whether d, which may be nil, was made by [NewStop].
func IsStop(d Dialog) bool {
	r, ok := d.(*Reader)
	return ok && r.stops
}
