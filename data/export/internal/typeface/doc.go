// Package typeface chooses the font for each character, and measures text.
//
// The main font is Liberation Serif, which has the widths of Times New Roman. A
// [FontSet] supplies the characters that it lacks.
//
// Its tests are in data/export/internal/typeface_*_test.go.
package typeface
