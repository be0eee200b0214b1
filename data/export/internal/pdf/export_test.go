package pdf

var FitToOnePage = fitToOnePage

var FpdfFontName = fpdfFontName
