package terms

// The external tests use these private names.

func (w *Writer) WithTermOfOffice(office string) string { return w.withTermOfOffice(office) }
